package onsite.app.rounds;

import onsite.exercise.interview.RoundType;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import onsite.app.store.Entry;
import onsite.app.store.InterviewLog;
import onsite.app.store.InterviewLog.Help;
import onsite.app.store.Journal;

/// Detects when hints or the solution on an exercise's own page did the candidate's work in a mock round.
final class HelpTaken {
    /// In a debugging round, the third hint names the cause.
    private static final int HINTS_MAX = 2;

    private HelpTaken() {}

    /// A sentence for the debrief. Empty if the candidate did the work themselves.
    static Optional<String> tooMuch(Journal journal, RoundPlan.Item asked, Instant from, Instant until) {
        List<InterviewLog.Step> steps = journal.interviews().steps(InterviewLog.name(asked.exercise())).stream()
                .filter(step -> step.at().isAfter(from) && !step.at().isAfter(until))
                .map(Entry::body)
                .toList();
        if (steps.stream().anyMatch(step -> step.kind() == Help.EDITORIAL)) {
            return Optional.of("You read the solution first.");
        }
        return asked.type() == RoundType.DEBUGGING && steps.stream().anyMatch(step -> step.kind() == Help.HINT && step.item() >= HINTS_MAX)
                ? Optional.of("The last hint gave you the cause.")
                : Optional.empty();
    }
}
