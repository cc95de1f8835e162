package onsite.coach.mock;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.debrief.Debrief;
import onsite.debrief.Measured;
import onsite.debrief.Reader;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;

/// Measurements and results for tests, in few words. The candidate is a senior.
final class Results {
    static final Measurement SOLVED = new Measurement(
            new Measured(List.of("Accepted."), List.of(), Optional.empty(), Optional.of(Grade.YES)), true);
    static final Measurement FAILED = Measurement.unfinished("No code.", false);
    static final Measurement LEFT_EARLY = Measurement.unfinished("No code.", true);
    static final Measurement TALK = new Measurement(Measured.NOTHING, true);

    private Results() {}

    static RoundResult unread(Measurement round) {
        return new RoundResult(round.measured(), round.counts(), true, false, Optional.empty());
    }

    static RoundResult read(Measurement round, Grade grade) {
        return read(round, grade, Level.SENIOR, true);
    }

    /// @param counts whether the reader passed the check
    static RoundResult read(Measurement round, Grade grade, Level shown, boolean counts) {
        var debrief = new Debrief(
                Optional.of(grade),
                counts,
                "",
                Level.SENIOR,
                Optional.of(shown),
                Optional.empty(),
                "",
                List.of(),
                Map.of(),
                Optional.of(new Reader(Reader.Delivery.CHAT, "")),
                "");
        return new RoundResult(
                round.measured(),
                round.counts(),
                true,
                false,
                Optional.of(debrief.under(round.measured().ceiling())));
    }
}
