package onsite.app.exercises.labs;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import onsite.app.platform.text.TextLayout;
import onsite.labs.world.HandlerCall;
import onsite.labs.world.Replay;
import onsite.labs.world.Replay.Event;
import onsite.labs.world.Replay.Step;

/// An atomic step of one server: a handler call up to its first sync, or the continuation after a sync.
///
/// @param step empty unless a handler is called
/// @param sent indices into the replay's messages
record ServerHandlerStep(
        Cause cause, int at, String server, Optional<Step> step, List<Integer> sent, List<Event> events) {

    enum Cause {
        START,
        REQUEST,
        MESSAGE,
        TIMER,
        SYNC,
        CRASH,
        /// A client sends a request to a server that's down.
        DOWN
    }

    /// All turns, in the order in which they happened.
    static List<ServerHandlerStep> of(Replay replay) {
        var turns = new ArrayList<ServerHandlerStep>();
        var down = new HashSet<String>();
        int steps = 0;
        int messages = 0;
        for (Event event : replay.events()) {
            for (; messages < Math.min(event.messagesBefore(), replay.messages().size()); messages++) {
                steps = send(replay, messages, steps, turns, down);
            }
            steps = call(replay, steps, event.stepsBefore(), turns, down);
            add(event, turns, down);
        }
        for (; messages < replay.messages().size(); messages++) {
            steps = send(replay, messages, steps, turns, down);
        }
        call(replay, steps, replay.steps().size(), turns, down);
        return turns;
    }

    private static int send(Replay replay, int message, int steps, List<ServerHandlerStep> turns, Set<String> down) {
        int called = call(replay, steps, replay.messages().get(message).step() + 1, turns, down);
        turns.getLast().sent.add(message);
        return called;
    }

    /// @return the number of steps converted to turns so far
    private static int call(Replay replay, int from, int to, List<ServerHandlerStep> turns, Set<String> down) {
        int next = from;
        for (; next < Math.min(to, replay.steps().size()); next++) {
            Step step = replay.steps().get(next);
            down.remove(step.server());
            turns.add(new ServerHandlerStep(
                    cause(step), step.at(), step.server(), Optional.of(step), new ArrayList<>(), new ArrayList<>()));
        }
        return next;
    }

    private static Cause cause(Step step) {
        if (step.method().equals(HandlerCall.START)) {
            return Cause.START;
        }
        return !step.request().isEmpty() ? Cause.REQUEST : step.message() >= 0 ? Cause.MESSAGE : Cause.TIMER;
    }

    private static void add(Event event, List<ServerHandlerStep> turns, Set<String> down) {
        if (event.kind() == Event.Kind.CRASH) {
            down.add(event.server());
            turns.add(after(Cause.CRASH, event));
        } else if (down.contains(event.server())
                && event.kind() != Event.Kind.LOSS
                && event.kind() != Event.Kind.FILE) {
            turns.add(after(Cause.DOWN, event));
        } else if (event.kind() == Event.Kind.SYNC) {
            turns.add(after(Cause.SYNC, event));
        }
        turns.getLast().events.add(event);
    }

    private static ServerHandlerStep after(Cause cause, Event event) {
        return new ServerHandlerStep(
                cause, event.at(), event.server(), Optional.empty(), new ArrayList<>(), new ArrayList<>());
    }

    Map<String, String> changed() {
        return step.map(Step::changed).orElse(Map.of());
    }

    String printed() {
        return step.map(Step::printed).orElse("");
    }

    /// Replies and refusals.
    List<Event> responses() {
        return events.stream()
                .filter(it -> it.kind() == Event.Kind.REPLY || it.kind() == Event.Kind.REFUSE)
                .toList();
    }

    /// Whether it sends a message or a response.
    boolean speaks() {
        return !sent.isEmpty() || !responses().isEmpty();
    }

    /// Whether it has no visible effect.
    boolean isIdle() {
        return changed().isEmpty()
                && printed().isEmpty()
                && sent.isEmpty()
                && events.stream().allMatch(it -> it.kind() == Event.Kind.SYNC);
    }

    /// The turn's output and logs.
    ///
    /// @param showsDisks whether to include disk operations
    List<String> notes(boolean showsDisks) {
        var notes = new ArrayList<String>();
        printed().lines().forEach(text -> notes.add(server + " prints: " + text));
        for (Event event : events) {
            String value = TextLayout.cut(event.text(), NarrativeLine.NOTE_MAX);
            String note = switch (event.kind()) {
                case LOG -> "logs " + StyledText.call(event.target(), event.text(), NarrativeLine.NOTE_MAX);
                case APPEND -> "appends " + value + " to " + event.target();
                case WRITE -> DiskNarrator.written(event);
                case READ -> DiskNarrator.read(event);
                case FULL -> DiskNarrator.refused(event);
                case RENAME -> "renames " + event.target() + " to " + value;
                case DELETE -> "deletes " + event.target();
                case REPLY, REFUSE, SYNC, CRASH, LOSS, FILE -> "";
            };
            if (!note.isEmpty() && (showsDisks || event.kind() == Event.Kind.LOG)) {
                notes.add(server + " " + note);
            }
        }
        return notes;
    }
}
