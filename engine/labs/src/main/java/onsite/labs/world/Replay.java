package onsite.labs.world;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The recording of one run, for display. Times are in milliseconds, and values are JSON, possibly with the middle
/// elided.
///
/// @param wrong the failure message; empty if the run passed
/// @param end when the mistake became clear, or the run ended
/// @param recordedUntil less than `end` if the recording was truncated
/// @param calmSince when all faults ended; [Fault#FOREVER] if they didn't, or a restart follows
/// @param services the names of the simulated external services
/// @param faults those that began before the end, each with its actual end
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
    /// Special values of [Message#arrived].
    public static final int LOST = -1;

    public static final int UNDER_WAY = -2;

    /// The JSON of a larger disk is too long to show in one piece.
    public static final int DISK_CHARACTERS_MAX = 100;

    /// A client request, with its outcome.
    ///
    /// @param address the client address passed to the handler
    /// @param server the one that was asked first
    /// @param last whether it was sent after the servers had time to recover
    /// @param wrong whether it's part of the evidence for the mistake
    /// @param offending whether it's the response that can't be correct
    public record Asked(
            String address,
            int client,
            String server,
            String method,
            String arguments,
            int start,
            int end,
            CompletedRequest.Outcome outcome,
            String result,
            boolean last,
            boolean wrong,
            boolean offending) {}

    /// One call of a handler. It's a timer or a [start][HandlerCall#START] if neither a request nor a message
    /// caused it.
    ///
    /// @param request the address of the client that caused it, or empty
    /// @param message the index of the message that caused it, or -1
    /// @param changed the fields that it changed; all of them after a start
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

    /// @param step the index of the step that sent it
    /// @param arrived a time, [#LOST] or [#UNDER_WAY]
    /// @param again whether it's a duplicate of the previous message
    public record Message(
            int step, int sent, int arrived, String from, String to, String method, String arguments, boolean again) {
        Message arriving(int time) {
            return new Message(step, sent, time, from, to, method, arguments, again);
        }
    }

    /// A reply, disk operation, log event or crash.
    ///
    /// @param target the subject, with details in `text`; see [Kind]
    /// @param stepsBefore how many steps had begun, and `messagesBefore` how many messages had been sent; this
    ///     orders events within a millisecond
    public record Event(
            Kind kind, int at, String server, String target, String text, int stepsBefore, int messagesBefore) {
        public enum Kind {
            /// Target: a client's address. Text: the value.
            REPLY,
            /// Target: a client's address. Text: the reason, not as JSON. A server that's down refuses,
            /// too.
            REFUSE,
            /// Target: a file. Text: the appended string.
            APPEND,
            /// Target: a file. Text: an offset and a string, separated by a space.
            WRITE,
            /// Target: a file. Text: how many bytes didn't fit on the disk.
            FULL,
            /// Target: the number of bytes that the call read.
            READ,
            /// Recorded when the sync completes.
            SYNC,
            /// Target: a file. Text: its new name.
            RENAME,
            DELETE,
            /// Target: the event's name. Text: a list of details.
            LOG,
            /// Target: the time of the restart. Text: the files that survive.
            CRASH,
            /// Follows a crash, once per lost write. Target: the file. Text: the saved and the total bytes,
            /// separated by a space.
            LOSS,
            /// Follows a crash, once per file, if they don't all fit into its text. Target: the file. Text: its size
            /// and its end, separated by a space.
            FILE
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

    /// Builds a run's replay. Unless the run was [shown][SimulatedRun#shown], it has only requests and faults.
    public static Replay of(SimulatedRun run) {
        Optional<RuleViolation> mistake = run.mistake();
        int end = mistake.map(RuleViolation::at).orElse(run.now());
        List<CompletedRequest> wrong = mistake.map(RuleViolation::answers).orElse(List.of());
        Stream<Fault> faults = run.faults().stream()
                .filter(it -> it.at() <= end)
                .map(it ->
                        it.until() == Fault.FOREVER ? it : it.during(it.at(), Math.min(it.until(), run.calmSince())));
        List<Fault> restarts =
                run.strikes.restarts.stream().filter(it -> it.at() <= end).toList();
        boolean staysCalm = restarts.stream().allMatch(it -> it.at() < run.calmSince());
        return new Replay(
                mistake.map(RuleViolation::sentence).orElse(""),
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

    private static Asked asked(CompletedRequest answer, List<CompletedRequest> wrong) {
        ClientRequest request = answer.request();
        return new Asked(
                answer.address(),
                request.client(),
                request.server(),
                request.method(),
                JsonValues.json(request.arguments()),
                answer.start(),
                answer.end(),
                answer.outcome(),
                JsonValues.cut(JsonValues.json(answer.result()), 300),
                answer.last(),
                wrong.contains(answer),
                !wrong.isEmpty() && wrong.getLast().equals(answer));
    }

    /// @throws IllegalArgumentException if it isn't what [#json] writes
    public static Replay read(String json) {
        return JsonValues.read(json, Replay.class);
    }

    public String json() {
        return JsonValues.json(this);
    }
}
