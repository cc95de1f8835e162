package onsite.app.platform.rounds;

import static java.util.function.Predicate.not;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import onsite.app.platform.pasted.ProblemLookup;
import onsite.app.platform.store.StoredSubmission;
import onsite.coach.mock.CodingEvidence;
import onsite.coach.mock.CodingEvidence.Attempt;
import onsite.coach.mock.CodingEvidence.Plan;
import onsite.coach.mock.StatedCost;
import onsite.coach.mock.TargetComplexity;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.MeasuredComplexity;
import onsite.exercise.Judgement.MeasuredMemory;
import onsite.exercise.Problem;
import onsite.exercise.Verdict;
import onsite.exercise.text.HumanFormat;
import onsite.interviewer.ComplexityGoal;
import onsite.interviewer.Costs;

/// Collects the evidence for a coding problem: questions, approaches, tests, hints and attempts.
record CodingEvidenceCollector(
        RoundSubmissions submissions, RoundTimeline timeline, ProblemLookup problems, Clock clock) {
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
                round.used(clock.instant()),
                early,
                item.askedFirst(),
                new CandidateTestChecker(problem, item, submissions::judgement).beforeSubmitting(),
                plans(item, problem),
                attempts(item),
                hintTimes(round, item, solved),
                item.counterexamples().stream().map(item::at).toList(),
                timeline.hadReadSolution(round, item, solved),
                new FollowUpAnswers(item).isIncomplete(),
                item.hasUnconfirmedApproach(),
                item.plan().traced());
    }

    /// Only what counts, in the order in which it was said.
    private static List<Plan> plans(RoundExerciseState item, Problem problem) {
        var plans = new TreeMap<Integer, List<Plan>>();
        item.unobservedApproaches()
                .forEach(each -> plans.put(
                        each.seq(),
                        List.of(new Plan(
                                item.at(each.seq()),
                                each.hasWords(),
                                each.hasWords(),
                                each.costs().statedTime(),
                                claimedSpace(each.costs(), problem)))));
        for (RoundObservations.Entry each : item.observations().all()) {
            StoredObservation noted = each.noted();
            if (noted.counts() && noted.about() != StoredObservation.About.DRY_RUN) {
                boolean explains = noted.about() == StoredObservation.About.APPROACH;
                plans.computeIfAbsent(each.seq(), _ -> new ArrayList<>())
                        .add(new Plan(
                                item.at(each.seq()),
                                explains,
                                explains,
                                noted.costs().statedTime(),
                                claimedSpace(noted.costs(), problem)));
            }
        }
        return plans.values().stream().flatMap(List::stream).toList();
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

    /// A claim in the candidate's own variables, such as O(amount), gets the benefit of the doubt.
    private static Optional<StatedCost> claimedSpace(Costs claim, Problem problem) {
        if (claim.space().isEmpty()) {
            return Optional.empty();
        }
        Optional<StatedCost> read = claim.statedSpace();
        return read.isEmpty() ? Optional.of(ComplexityGoal.of(problem).assumeSpace(claim.space())) : read;
    }

    /// A judgement as evidence for the points.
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
