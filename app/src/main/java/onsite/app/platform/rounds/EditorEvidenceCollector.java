package onsite.app.platform.rounds;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.store.StoredSubmission;
import onsite.coach.mock.EditorMeasurement;
import onsite.coach.mock.Measurement;
import onsite.exercise.Verdict;

/// Collects the evidence for an exercise that's solved in the shared editor: its verdicts, or its timed stages.
record EditorEvidenceCollector(RoundSubmissions submissions, RoundTimeline timeline) {
    /// Empty without a verdict.
    Optional<EditorMeasurement> verdicts(
            RoundState round, RoundExerciseState item, boolean hintsReveal, boolean early) {
        List<StoredSubmission> all = submissions.judged(round, item);
        if (all.isEmpty()) {
            return Optional.empty();
        }
        Optional<EditorMeasurement.Solved> solved = all.stream()
                .filter(each -> each.submission().exercise().equals(item.exercise()))
                .filter(each -> each.judgement().orElseThrow().verdict() == Verdict.ACCEPTED)
                .findFirst()
                .map(StoredSubmission::at)
                .map(at -> solved(round, item, at));
        List<Verdict> verdicts = all.stream()
                .map(each -> each.judgement().orElseThrow().verdict())
                .toList();
        String last = all.getLast().judgement().orElseThrow().label();
        return Optional.of(new EditorMeasurement(hintsReveal, round.plan().minutes(), early, verdicts, last, solved));
    }

    private EditorMeasurement.Solved solved(RoundState round, RoundExerciseState item, Instant at) {
        Duration took = timeline.usedUntil(round, at);
        boolean readSolution = timeline.hadReadSolution(round, item, at);
        List<Integer> hints = timeline.hints(round, item, at);

        long stages = submissions.judged(round, item).stream()
                .map(each -> each.submission().exercise())
                .distinct()
                .count();
        return new EditorMeasurement.Solved(
                took, readSolution, hints, timeline.countHelp(round, item, at), (int) stages);
    }

    /// Empty until a submission has a verdict.
    Optional<TimedStagesAttempt> stages(RoundState round, RoundExerciseState item, TimedStages stages) {
        // A list of submissions leaves out the results of single tests.
        List<StoredSubmission> complete = submissions.judged(round, item).stream()
                .flatMap(each -> submissions.find(each.id()).stream())
                .toList();
        if (complete.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new TimedStagesAttempt(
                stages,
                submissions.parts().apply(item.exercise()),
                complete,
                at -> timeline.usedUntil(round, at),
                Duration.ofMinutes(round.plan().minutes())));
    }

    Measurement points(RoundState round, RoundExerciseState item, TimedStagesAttempt attempt, boolean early) {
        // Help with a stage counts even if it led to no submission.
        Instant until = attempt.passed(attempt.numbers().getLast())
                .map(StoredSubmission::at)
                .or(round::endedAt)
                .orElse(Instant.MAX);
        boolean readSolution = timeline.hadReadSolution(round, item, until);
        return attempt.score(early, timeline.countHelp(round, item, until), readSolution)
                .measurement();
    }
}
