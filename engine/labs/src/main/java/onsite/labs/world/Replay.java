package onsite.labs.world;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/// One run with everything that people want to see of it. Times are in milliseconds, and values are
/// JSON, of which the middle may be left out.
///
/// @param wrong the sentence that says what's wrong; empty if nothing is
/// @param end when the mistake was clear, or the run was over
/// @param recordedUntil less than `end` if too much happened to keep the rest
/// @param calmSince when all faults ended; [Fault#FOREVER] if they didn't, or a restart follows
/// @param services the servers that belong to others
/// @param faults those that began before the end, each until it really ended
public record Replay(
        String wrong,
        int end,
        int recordedUntil,
        int calmSince,
        List<String> servers,
        List<String> services,
        List<Asked> requests,
        List<Fault> faults,
        List<Step> steps,
        List<Message> messages,
        List<Event> events) {
    /// When a message [arrived][Message#arrived].
    public static final int LOST = -1;

    public static final int UNDER_WAY = -2;

    /// @param address what the handler got as its client
    /// @param server the one that was asked first
    /// @param last whether it was asked after the servers had time to recover
    /// @param wrong whether it shows the mistake
    /// @param offending whether it's the response that can't be right
    public record Asked(
            String address,
            int client,
            String server,
            String method,
            String arguments,
            int start,
            int end,
            Answer.Outcome outcome,
            String result,
            boolean last,
            boolean wrong,
            boolean offending) {}

    /// One call of a handler. It's a timer or a [start][Call#START] if neither a request nor a
    /// message caused it.
    ///
    /// @param request the address of the client that caused it, or empty
    /// @param message the index of the one that caused it, or -1
    /// @param changed the fields that hold something else afterward; all of them after a start
    public record Step(
            int at,
            String server,
            String method,
            String arguments,
            String request,
            int message,
            Map<String, String> changed,
            String printed) {
        public Step {
            changed = Collections.unmodifiableMap(new LinkedHashMap<>(changed));
        }
    }

    /// @param step the index of the one that sent it
    /// @param arrived a time, [#LOST] or [#UNDER_WAY]
    /// @param again whether it's the second copy of the message before it
    public record Message(
            int step, int sent, int arrived, String from, String to, String method, String arguments, boolean again) {
        Message arriving(int time) {
            return new Message(step, sent, time, from, to, method, arguments, again);
        }
    }

    /// Anything else that a server did, or that happened to it.
    ///
    /// @param target what it's about, and `text` the details: see [Kind]
    /// @param stepsBefore how many steps had begun, and `messagesBefore` how many messages had been
    ///   sent; this orders things within a millisecond
    public record Event(
            Kind kind, int at, String server, String target, String text, int stepsBefore, int messagesBefore) {
        public enum Kind {
            /// A client's address, and the value.
            REPLY,
            /// A client's address, and the reason as plain text. A server that's down refuses, too.
            REFUSE,
            /// A file, and a string.
            APPEND,
            /// A file, and an offset and a string with a space between them.
            WRITE,
            /// A file, and how many bytes didn't fit on the disk.
            FULL,
            /// How many bytes the call reads.
            READ,
            /// At the time when it's done.
            SYNC,
            /// A file, and its new name.
            RENAME,
            DELETE,
            /// An event, and a list of details.
            LOG,
            /// The time of the restart, and the files that survive.
            CRASH,
            /// Follows a crash, for each write that it takes: the file, and how many of how many
            /// bytes have reached the disk, with a space between them.
            LOSS
        }
    }

    public Replay {
        servers = List.copyOf(servers);
        services = List.copyOf(services);
        requests = List.copyOf(requests);
        faults = List.copyOf(faults);
        steps = List.copyOf(steps);
        messages = List.copyOf(messages);
        events = List.copyOf(events);
    }

    /// Of a run that wasn't [shown][Run#shown], only requests and faults are known.
    public static Replay of(Run run) {
        Optional<Mistake> mistake = run.mistake();
        int end = mistake.map(Mistake::at).orElse(run.now());
        List<Answer> wrong = mistake.map(Mistake::answers).orElse(List.of());
        Stream<Fault> faults = run.faults().stream()
                .filter(it -> it.at() <= end)
                .map(it ->
                        it.until() == Fault.FOREVER ? it : it.during(it.at(), Math.min(it.until(), run.calmSince())));
        List<Fault> restarts =
                run.strikes.restarts.stream().filter(it -> it.at() <= end).toList();
        boolean staysCalm = restarts.stream().allMatch(it -> it.at() < run.calmSince());
        return new Replay(
                mistake.map(Mistake::sentence).orElse(""),
                end,
                run.isShown() ? Math.min(end, run.recording.fullAt()) : 0,
                staysCalm ? run.calmSince() : Fault.FOREVER,
                run.servers(),
                List.copyOf(new TreeSet<>(run.rules.services().keySet())),
                run.answers().stream()
                        .filter(it -> it.start() <= end)
                        .map(it -> asked(it, wrong))
                        .toList(),
                Stream.concat(faults, restarts.stream()).toList(),
                run.recording.steps().stream().takeWhile(it -> it.at() <= end).toList(),
                run.recording.messages().stream()
                        .takeWhile(it -> it.sent() <= end)
                        .toList(),
                run.recording.events().stream().takeWhile(it -> it.at() <= end).toList());
    }

    private static Asked asked(Answer answer, List<Answer> wrong) {
        Request request = answer.request();
        return new Asked(
                answer.address(),
                request.client(),
                request.server(),
                request.method(),
                Values.json(request.arguments()),
                answer.start(),
                answer.end(),
                answer.outcome(),
                Values.cut(Values.json(answer.result()), 300),
                answer.last(),
                wrong.contains(answer),
                !wrong.isEmpty() && wrong.getLast().equals(answer));
    }

    /// @throws IllegalArgumentException if it isn't what [#json] writes
    public static Replay read(String json) {
        return Values.read(json, Replay.class);
    }

    public String json() {
        return Values.json(this);
    }
}
