package onsite.app.platform.rounds;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.rounds.MockEventLog.Event;
import onsite.app.platform.store.SessionId;

/// Validates the session events of exports and imports.
public final class ImportedRoundValidator {
    private ImportedRoundValidator() {}

    /// Only checks a session's first event, because a replay skips later events that it can't use.
    ///
    /// @return the validation error; empty if the event is valid
    /// Implements [ExportArchive.EventCheck].
    public static Optional<String> check(String session, int seq, String json) {
        return complaint(new Event(
                new SessionId(session), seq, MockEventLog.KIND.read(json).body(), Instant.EPOCH));
    }

    public static Optional<String> complaint(Event event) {
        return switch (event.body()) {
            case RoundPlan _ ->
                RoundState.of(List.of(event)).isPresent()
                        ? first(event)
                        : Optional.of("the 'body' doesn't describe a round with a type, a 'number' from 1 to "
                                + RoundPlan.NUMBER_MAX
                                + " and up to "
                                + RoundPlan.MINUTES_MAX
                                + " 'minutes'");
            case InterviewLoopPlan _ ->
                InterviewLoopState.of(List.of(event)).isPresent()
                        ? first(event)
                        : Optional.of("the 'body' doesn't describe a loop of rounds");

            default ->
                event.seq() > 0
                        ? Optional.empty()
                        : Optional.of("a session can't begin with '"
                                + event.body().getClass().getSimpleName() + "'");
        };
    }

    private static Optional<String> first(Event event) {
        return event.seq() == 0
                ? Optional.empty()
                : Optional.of("a '" + event.body().getClass().getSimpleName() + "' must have 'seq' 0");
    }
}
