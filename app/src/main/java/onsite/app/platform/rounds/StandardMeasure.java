package onsite.app.platform.rounds;

import java.util.List;
import java.util.Optional;
import onsite.coach.mock.Measurement;
import onsite.debrief.Measured;

/// The measures that several kinds of round share.
public enum StandardMeasure implements Measure {
    /// Verdicts, complexity, time and hints count.
    CODING,
    /// Only the share of tests that it passes counts, as in an online assessment.
    TESTS,
    /// The exercise's own page reports its result.
    REPORTED,
    /// Each stage earns points; see [TimedStages].
    STAGES,
    /// Verdicts, time and hints count.
    VERDICTS,
    /// Like [#VERDICTS], for exercises whose hints can give the answer away.
    VERDICTS_WITH_REVEALING_HINTS,
    /// For an answer in words, which only a reader can judge.
    NOTHING;

    @Override
    public Optional<Measurement> of(Work work) {
        RoundScorer scorer = work.scorer();
        if (this != REPORTED && scorer.submissions().wereAllPrevented(work.round(), work.item())) {
            return Optional.of(unmeasurable("The judge couldn't run your code."));
        }
        return switch (this) {
            case CODING, TESTS ->
                scorer.ofProblem(work).or(() -> Optional.of(unmeasurable("Onsite no longer has this problem.")));
            case REPORTED -> scorer.reported(work.item()).or(() -> scorer.byVerdicts(work, false));
            case STAGES -> scorer.byStages(work).or(() -> scorer.byVerdicts(work, false));
            case VERDICTS, NOTHING -> scorer.byVerdicts(work, false);
            case VERDICTS_WITH_REVEALING_HINTS -> scorer.byVerdicts(work, true);
        };
    }

    /// It isn't the candidate's fault, so the round gets no grade.
    private static Measurement unmeasurable(String reason) {
        return new Measurement(new Measured(List.of(reason), List.of(), Optional.empty(), Optional.empty()), false);
    }

    @Override
    public boolean givesGrade() {
        return this == TESTS || this == REPORTED || this == STAGES;
    }

    @Override
    public boolean hasContent(Work work) {
        return switch (this) {
            case CODING -> work.scorer().problem(work).isPresent();
            case STAGES -> work.scorer().timing(work.item().exercise()).isPresent();
            case TESTS, REPORTED, VERDICTS, VERDICTS_WITH_REVEALING_HINTS, NOTHING -> true;
        };
    }
}
