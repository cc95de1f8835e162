package onsite.labs.world;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The simulated network: delivers messages between servers, subject to faults.
public final class SimulatedNetwork {
    /// The latency of a message without faults.
    public static final int MILLISECONDS = 5;

    private static final int BYTES_UNDER_WAY_MAX = 4 << 20;

    private final SimulatedRun run;
    private final Map<String, List<Integer>> timesSent = new HashMap<>();
    private final Map<String, Integer> sentBy = new HashMap<>();
    private int messages;
    private long bytes;
    private int bytesUnderWay;

    SimulatedNetwork(SimulatedRun run) {
        this.run = run;
    }

    /// How many messages the candidate's servers have sent, lost ones included.
    public int messages() {
        return messages;
    }

    public int messagesFrom(String server) {
        return sentBy.getOrDefault(server, 0);
    }

    /// Returns the send times on one link, including those of lost messages.
    public List<Integer> timesSent(String from, String to) {
        return Collections.unmodifiableList(timesSent.getOrDefault(from + to, List.of()));
    }

    /// The total size of the messages' arguments as JSON.
    public long bytes() {
        return bytes;
    }

    /// Whether a fault that begins now would hit only this message, and no earlier one.
    boolean mayLose(String from, String to) {
        List<Integer> times = timesSent(from, to);
        return !from.equals(to) && (times.isEmpty() || times.getLast() != run.now());
    }

    void send(SimulatedServer from, ServerAction message) {
        String to = message.target();
        String link = from.name + to;
        int sent = run.now();
        timesSent.computeIfAbsent(link, _ -> new ArrayList<>()).add(sent);
        count(from, message);
        boolean lost = false;
        int takes = MILLISECONDS;
        int again = 0;
        for (Fault fault : run.faults()) {
            if (fault.kind().hitsLink()
                    && run.isActive(fault)
                    && fault.server().equals(from.name)
                    && fault.servers().get(1).equals(to)) {
                lost |= fault.kind() == Fault.Kind.LOST;
                takes += fault.kind() == Fault.Kind.LATE ? fault.amount() : 0;
                again = fault.kind() == Fault.Kind.TWICE ? fault.amount() : again;
            }
        }
        if (lost) {
            run.recording.dropped(run.recording.sent(from, sent, message, false));
            return;
        }
        carry(from, message, takes, run.recording.sent(from, sent, message, false));
        if (again > 0) {
            carry(from, message, takes + again, run.recording.sent(from, sent, message, true));
        }
    }

    private void count(SimulatedServer from, ServerAction message) {
        sentBy.merge(from.name, 1, Integer::sum);
        if (from.service.isEmpty()) {
            messages++;
            bytes += message.value().length();
        }
    }

    /// Schedules a delivery. Messages in flight when a partition begins are lost, too.
    private void carry(SimulatedServer from, ServerAction message, int takes, int number) {
        String arguments = message.value();
        String to = message.target();
        bytesUnderWay += arguments.length();
        if (bytesUnderWay > BYTES_UNDER_WAY_MAX) {
            throw new ApiMisuseException("more than 4 MiB of messages are on their way");
        }
        run.agenda.inAnyOrder(run.now() + takes, (from.name + to).hashCode(), () -> {
            bytesUnderWay -= arguments.length();
            if (run.isUp(to) && !isCut(from.name, to)) {
                run.recording.arrived(number, run.now());
                String rest = arguments.length() <= 2 ? "]" : "," + arguments.substring(1);
                run.cluster.call(to, Cluster.Cause.message(number), message.method(), "[\"" + from.name + "\"" + rest);
            } else {
                run.recording.dropped(number);
            }
        });
    }

    private boolean isCut(String from, String to) {
        return run.faults.firstActive(run.now(), it -> it.separates(from, to)).isPresent();
    }
}
