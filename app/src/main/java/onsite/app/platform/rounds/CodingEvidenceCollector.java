package onsite.app.platform.rounds;

import static java.util.function.Predicate.not;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.registry.ProblemLookup;
import onsite.app.platform.store.StoredSubmission;
import onsite.coach.mock.CodingEvidence;
import onsite.coach.mock.CodingEvidence.Attempt;
import onsite.coach.mock.TargetComplexity;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.MeasuredComplexity;
import onsite.exercise.Judgement.MeasuredMemory;
import onsite.exercise.Problem;
import onsite.exercise.Verdict;
import onsite.exercise.text.HumanFormat;

/// Collects the evidence for a coding problem: its attempts, and the help that the candidate got.
record CodingEvidenceCollector(RoundSubmissions submissions, RoundTimeline timeline, ProblemLookup problems) {
    CodingEvidence evidence(RoundState round, RoundExerciseState item, Problem problem, boolean early) {
        Instant solved = item.submissions().stream()
                .flatMap(sent -> submissions.find(sent.id()).stream())
                .map(StoredSubmission::at)
                .max(Instant::compareTo)
                .orElse(round.startedAt());
        return new CodingEvidence(
                problem.difficulty(),
                TargetComplexity.of(problem),
                Duration.ofMinutes(item.plan().minutes()),
                early,
                attempts(item),
                hintTimes(round, item, solved),
                item.counterexamples().stream().map(item::at).toList(),
                timeline.hadReadSolution(round, item, solved),
                item.plan().traced());
    }

    /// When the candidate got each hint, earliest first.
    private List<Duration> hintTimes(RoundState round, RoundExerciseState item, Instant solved) {
        // The problem's own page has the same hints, and the solution.
        List<Duration> hints = new ArrayList<>();
        timeline.hintsOpened(round, item, solved).stream()
                .filter(not(item::hasHint))
                .forEach(_ -> hints.add(Duration.ZERO));
        item.hints().forEach(hint -> hints.add(item.at(hint.seq())));
        item.countedHelp().forEach(seq -> hints.add(item.at(seq)));
        hints.sort(Comparator.naturalOrder());
        return hints;
    }

    /// A judgement as evidence.
    Attempt attempt(RoundExerciseState item, Judgement judgement) {
        return attempt(item.used(), judgement, space(item, judgement));
    }

    /// The submissions that have a verdict. Judge errors don't count against the candidate.
    List<Attempt> attempts(RoundExerciseState item) {
        return item.submissions().stream()
                .flatMap(sent -> submissions
                        .judgement(sent.id())
                        .filter(each -> each.verdict() != Verdict.JUDGE_ERROR)
                        .map(each -> attempt(item.at(sent.seq()), each, space(item, each)))
                        .stream())
                .toList();
    }

    /// The problem's expected space, unless the code measurably needs less or more. A measurement includes the
    /// answer, so it only counts as more if it's above what the judge expected with the answer.
    private Optional<ComplexityClass> space(RoundExerciseState item, Judgement judgement) {
        Optional<MeasuredMemory> extra =
                judgement.complexity().flatMap(MeasuredComplexity::memory).flatMap(MeasuredMemory::extra);
        return problems.at(item.exercise(), Instant.MAX)
                .map(problem -> problem.complexity().space())
                .map(usual -> extra.flatMap(memory -> memory.measured()
                                .filter(it -> it.compareTo(usual) < 0 || it.compareTo(memory.expected()) > 0))
                        .orElse(usual));
    }

    private static Attempt attempt(Duration at, Judgement judgement, Optional<ComplexityClass> space) {
        return new Attempt(
                at,
                judgement.verdict(),
                judgement.testsPassed(),
                judgement.testsTotal(),
                judgement.complexity().flatMap(MeasuredComplexity::measured),
                space,
                reason(judgement),
                judgement.followUp());
    }

    /// Why a submission failed, if no test shows that; otherwise empty.
    static String reason(Judgement judgement) {
        return judgement
                .failure()
                .filter(failure -> failure.test().isEmpty())
                .map(Judgement.Failure::message)
                .filter(message -> !message.isBlank())
                .map(message -> HumanFormat.capitalize(message) + (message.endsWith(".") ? "" : "."))
                .orElse("");
    }
}
