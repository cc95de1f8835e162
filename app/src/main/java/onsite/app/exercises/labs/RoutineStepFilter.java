package onsite.app.exercises.labs;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import onsite.labs.world.Fault;
import onsite.labs.world.Replay;
import onsite.labs.world.Replay.Event;
import onsite.labs.world.Replay.Message;

/// Separates significant turns ("news") from routine ones, such as heartbeats.
///
/// A turn is significant if a server changes state, prints or logs something, if a new message is lost, or if it leads
/// to such a turn or to a reply. A field that changes constantly, such as a deadline, only counts when more than its
/// numbers change.
final class RoutineStepFilter {
    private static final Pattern NUMBER = Pattern.compile("(?<![\\w.])-?\\d[\\d.]*");

    /// A field is noisy if it changes more often than this on one server, plus twice per request.
    private static final int CHANGES = 6;

    /// The number of lost messages to show after each new fault.
    private static final int LOSSES = 2;

    private final Replay replay;
    private final List<ServerHandlerStep> turns;
    private final MessageNarrator traffic;
    private final Set<String> restless = new HashSet<>();
    private final Map<String, Set<String>> contents = new HashMap<>();
    private final Set<String> seen = new HashSet<>();
    private final Map<Long, Integer> losses = new HashMap<>();
    private final BitSet news = new BitSet();

    /// The significant field changes of each turn.
    private final List<List<String>> learned = new ArrayList<>();

    RoutineStepFilter(Replay replay, List<ServerHandlerStep> turns, MessageNarrator traffic) {
        this.replay = replay;
        this.turns = turns;
        this.traffic = traffic;
        var changes = new HashMap<String, Integer>();
        for (ServerHandlerStep turn : turns) {
            for (String field : turn.changed().keySet()) {
                if (changes.merge(turn.server() + " " + field, 1, Integer::sum)
                        > CHANGES + 2 * replay.requests().size()) {
                    restless.add(field);
                }
            }
        }
        for (Message message : replay.messages()) {
            contents.computeIfAbsent(kind(message), _ -> new HashSet<>()).add(message.arguments());
        }
        trace(find());
    }

    boolean isNews(int turn) {
        return news.get(turn);
    }

    List<String> learned(int turn) {
        return learned.get(turn);
    }

    private static String kind(Message message) {
        return message.from() + " " + message.method();
    }

    /// @return for each turn, the one that caused it, or -1
    private List<Integer> find() {
        var causes = new ArrayList<Integer>();
        var senders = new HashMap<Integer, Integer>();
        var latest = new HashMap<String, Integer>();
        for (int i = 0; i < turns.size(); i++) {
            ServerHandlerStep turn = turns.get(i);
            int before = turn.cause() == ServerHandlerStep.Cause.SYNC ? latest.getOrDefault(turn.server(), -1) : -1;
            causes.add(turn.step().map(step -> senders.get(step.message())).orElse(before));
            latest.put(turn.server(), i);
            for (int message : turn.sent()) {
                senders.put(message, i);
            }
            learned.add(turn.changed().keySet().stream()
                    .filter(field -> isNew(turn, field))
                    .toList());
            boolean loses = loses(turn);
            boolean says = says(turn);
            boolean goesOn = before >= 0 && news.get(before);
            news.set(i, !learned.getLast().isEmpty() || loses || says || goesOn);
        }
        return causes;
    }

    private void trace(List<Integer> causes) {
        for (int i = turns.size() - 1; i >= 0; i--) {
            if (news.get(i) && causes.get(i) >= 0) {
                news.set(causes.get(i));
            }
        }
    }

    private boolean isNew(ServerHandlerStep turn, String field) {
        String shape = NUMBER.matcher(turn.changed().getOrDefault(field, "")).replaceAll("0");
        return seen.add(turn.server() + " " + field + " " + shape) || !restless.contains(field);
    }

    private boolean says(ServerHandlerStep turn) {
        boolean says = !turn.printed().isEmpty() && seen.add(turn.server() + " prints " + turn.printed());
        for (Event event : turn.events()) {
            says |= event.kind() == Event.Kind.REPLY;
            says |= event.kind() == Event.Kind.LOG
                    && seen.add(turn.server() + " logs " + event.target() + event.text());
        }
        return says;
    }

    private boolean loses(ServerHandlerStep turn) {
        boolean lost = false;
        boolean fresh = false;
        for (int index : turn.sent()) {
            Message message = traffic.get(index);
            boolean first = seen.add(kind(message) + " " + message.to() + message.arguments());
            if (traffic.isLost(index)) {
                lost = true;
                fresh |= first && contents.getOrDefault(kind(message), Set.of()).size() <= CHANGES;
            }
        }
        long faults = replay.faults().stream()
                .map(Fault::at)
                .filter(at -> at <= turn.at())
                .count();
        return lost && (losses.merge(faults, 1, Integer::sum) <= LOSSES || fresh);
    }
}
