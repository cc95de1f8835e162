package onsite.app.rounds;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import onsite.app.store.HintLog;
import onsite.app.store.HintLog.Help;
import onsite.app.store.Journal;
import onsite.app.store.JournalEntry;
import onsite.exercise.interview.RoundType;

/// Detects when hints or the solution on an exercise's own page did the candidate's work in a mock round.
final class ExcessiveHelpCheck {
    /// In a debugging round, the third hint names the cause.
    private static final int HINTS_MAX = 2;

    private ExcessiveHelpCheck() {}

    /// A sentence for the debrief. Empty if the candidate did the work themselves.
    static Optional<String> tooMuch(Journal journal, RoundPlan.Item asked, Instant from, Instant until) {
        List<HintLog.Step> steps = journal.hints().steps(HintLog.name(asked.exercise())).stream()
                .filter(step -> step.at().isAfter(from) && !step.at().isAfter(until))
                .map(JournalEntry::body)
                .toList();
        if (steps.stream().anyMatch(step -> step.kind() == Help.EDITORIAL)) {
            return Optional.of("You read the solution first.");
        }
        return asked.type() == RoundType.DEBUGGING
                        && steps.stream().anyMatch(step -> step.kind() == Help.HINT && step.item() >= HINTS_MAX)
                ? Optional.of("The last hint gave you the cause.")
                : Optional.empty();
    }
}
