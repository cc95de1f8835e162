package onsite.app.rounds;

import static java.util.function.Predicate.not;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import onsite.app.store.HintLog;
import onsite.app.store.HintLog.Help;
import onsite.app.store.Journal;
import onsite.app.store.JournalEntry;
import onsite.app.store.SessionId;
import onsite.app.store.StoredSubmission;
import onsite.app.store.SubmissionId;
import onsite.app.text.HumanFormat;
import onsite.catalog.Catalog;
import onsite.coach.mock.ApproachAnalysis;
import onsite.coach.mock.CodingEvidence;
import onsite.coach.mock.CodingEvidence.Attempt;
import onsite.coach.mock.CodingEvidence.Plan;
import onsite.coach.mock.CodingScore;
import onsite.coach.mock.ComplexityGoal;
import onsite.coach.mock.RoundVote;
import onsite.coach.mock.Scorecard;
import onsite.coach.mock.Scorecard.Mark;
import onsite.exercise.ExerciseId;
import onsite.exercise.Growth;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.MeasuredComplexity;
import onsite.exercise.Problem;
import onsite.exercise.Verdict;
import onsite.exercise.interview.Grade;
import onsite.workshop.sandbox.HostFailure;

/// Collects the evidence of one user's rounds, and scores it. Their own grades and guesses don't count as evidence.
/// Thread-safe.
public final class RoundScorer {
    /// Someone who read the solution this recently still remembers it.
    private static final Duration FRESH = Duration.ofHours(1);

    private static final Duration JUDGING_MAX = Duration.ofMinutes(10);
    private static final int SUBMISSIONS_MAX = 200;
    private static final String TOO_EARLY =
            "The round ended in its first third, with nothing to grade, so it doesn't count.";

    private final Journal journal;
    private final Catalog catalog;
    private final Function<ExerciseId, List<ExerciseId>> parts;
    private final Clock clock;
    private final Map<SessionId, Kept> kept = new ConcurrentHashMap<>();

    private record Kept(RoundState round, RoundResult result) {}

    /// @param parts maps an exercise to its submission ids, one per stage
    public RoundScorer(Journal journal, Catalog catalog, Function<ExerciseId, List<ExerciseId>> parts, Clock clock) {
        this.journal = journal;
        this.catalog = catalog;
        this.parts = parts;
        this.clock = clock;
    }

    /// The vote that counts for the committee and for readiness.
    public Optional<Grade> vote(RoundState round) {
        return of(round).vote();
    }

    /// The result of a round, or the one it would have if it ended now.
    public RoundResult of(RoundState round) {
        Kept before = kept.get(round.id());
        if (before != null && before.round().equals(round)) {
            return before.result();
        }
        RoundResult result = score(round);
        if (round.ended() && result.settled()) {
            kept.put(round.id(), new Kept(round, result));
        }
        return result;
    }

    public Optional<Judgement> judgement(SubmissionId id) {
        return journal.history().find(id).flatMap(StoredSubmission::judgement);
    }

    private RoundResult score(RoundState round) {
        boolean early = round.isEarly(clock.instant());
        // Check this first, so that a verdict that arrives meanwhile isn't missing from a cached result.
        boolean settled = round.items().stream().allMatch(item -> isSettled(round, item));
        if (round.plan().shared()) {
            return withFriend(round, early, settled);
        }
        Map<Integer, Scorecard> scores = new TreeMap<>();
        for (RoundItem item : round.items()) {
            score(round, item, early).ifPresent(score -> scores.put(item.index(), score));
        }
        if (scores.isEmpty() || round.plan().isMostlyTalk()) {
            return talked(round, scores, early, settled);
        }
        List<Scorecard> all = List.copyOf(scores.values());
        OptionalInt points = all.stream()
                        .allMatch(score -> score.marks().getFirst().most() > 0)
                ? OptionalInt.of(all.stream().mapToInt(Scorecard::points).sum() / all.size())
                : OptionalInt.empty();
        Optional<Grade> vote = RoundResult.vote(all, points);
        boolean solved =
                round.items().stream().flatMap(i -> attempts(i).stream()).anyMatch(Attempt::accepted);
        String why = vote.isEmpty() && early && !solved ? TOO_EARLY : "";
        return new RoundResult(scores, points, vote, vote.isPresent(), settled, why);
    }

    /// Onsite didn't hear the questions or the approach, so it gives no points. The friend votes,
    /// but a yes needs code that passed every test. With that, it's fine to finish early.
    private RoundResult withFriend(RoundState round, boolean early, boolean settled) {
        boolean coding =
                round.items().stream().anyMatch(it -> it.plan().exercise().is(ExerciseId.PROBLEM));
        boolean solved =
                round.items().stream().flatMap(item -> attempts(item).stream()).anyMatch(Attempt::accepted);
        RoundResult result = talked(round, Map.of(), early && !solved, settled);
        String why = round.interviewer().isEmpty()
                ? "Your interviewer hasn't graded this round."
                : coding && !solved && result.vote().filter(Grade::isForHiring).isPresent()
                        ? "A yes only counts with code that passed all tests."
                        : "";
        return why.isEmpty()
                ? result
                : new RoundResult(Map.of(), OptionalInt.empty(), Optional.empty(), false, settled, why);
    }

    /// Only a friend can vote on a discussion round, even if it has some code.
    private static RoundResult talked(
            RoundState round, Map<Integer, Scorecard> scores, boolean early, boolean settled) {
        boolean graded = !round.interviewer().isEmpty();
        Optional<Grade> vote = Optional.of(round.interviewer().values())
                .filter(_ -> graded && !early)
                .map(RoundVote::of);
        boolean held = round.items().stream().anyMatch(item -> !item.notes().isBlank())
                || scores.values().stream().anyMatch(score -> score.vote().isPresent());
        String ungraded = "This round is mostly discussion, so it has no vote unless a friend grades it."
                + (early ? " You also have to use at least a third of the time." : "");
        String late = "The grades don't count, because the round ended in its first third.";
        String why = vote.isPresent() ? "" : graded ? late : held ? ungraded : "";
        return new RoundResult(scores, OptionalInt.empty(), vote, graded ? !early : held, settled, why);
    }

    private Optional<Scorecard> score(RoundState round, RoundItem item, boolean early) {
        ExerciseId id = item.plan().exercise();
        if (id.is(ExerciseId.PROBLEM)) {
            return catalog.problem(id.slug()).map(problem -> CodingScore.of(evidence(round, item, problem, early)));
        }
        return item.result().map(RoundScorer::reported).or(() -> judged(round, item.plan(), early));
    }

    private static Scorecard reported(RoundItem.Result result) {
        var all = new Mark("Design", result.points(), Scorecard.MOST, Duration.ZERO, "", "", "");
        return new Scorecard(List.of(all), result.vote(), List.of(result.headline()), Optional.empty());
    }

    /// Scores an exercise that's solved in the shared editor, such as a kata or an object design. It has no points:
    /// the judge's verdict decides.
    private Optional<Scorecard> judged(RoundState round, RoundPlan.Item asked, boolean early) {
        ExerciseId exercise = asked.exercise();
        List<StoredSubmission> all = during(round, exercise)
                .filter(each ->
                        each.judgement().filter(not(HostFailure::prevented)).isPresent())
                .toList();
        if (all.isEmpty()) {
            return Optional.empty();
        }
        Optional<Instant> accepted = all.stream()
                .filter(each -> each.submission().exercise().equals(exercise))
                .filter(each -> each.judgement().orElseThrow().verdict() == Verdict.ACCEPTED)
                .findFirst()
                .map(StoredSubmission::at);
        Optional<Duration> took = accepted.map(at -> usedUntil(round, at));
        boolean solved = took.isPresent();
        boolean late = solved && took.get().toMinutes() > round.plan().minutes() * 3L / 2;
        Optional<String> helped = accepted.flatMap(at ->
                ExcessiveHelpCheck.tooMuch(journal, asked, round.startedAt().minus(FRESH), at));
        Judgement last = all.getLast().judgement().orElseThrow();
        boolean failed = all.stream()
                .map(each -> each.judgement().orElseThrow().verdict())
                .anyMatch(verdict -> verdict != Verdict.ACCEPTED
                        && verdict != Verdict.COMPILE_ERROR
                        && verdict != Verdict.JUDGE_ERROR);
        String said = solved
                ? "Accepted. It passed every test."
                : last.verdict() == Verdict.ACCEPTED
                        ? "You didn't get through the last stage."
                        : "Your last submission: " + last.label() + ".";
        return Optional.of(new Scorecard(
                List.of(new Mark("Solution", 0, 0, Duration.ZERO, said, "", "")),
                Optional.of(solved && !late && helped.isEmpty() ? Grade.YES : Grade.NO)
                        .filter(_ -> solved || failed || !early),
                late || helped.isPresent()
                        ? List.of("Your code is right.", helped.orElse("It took too long."))
                        : List.of(solved ? "Your code is right." : "Your code isn't done."),
                Optional.empty()));
    }

    /// The round's timer reading at that moment.
    private Duration usedUntil(RoundState round, Instant moment) {
        return RoundState.of(journal.sessions().of(round.id()).stream()
                        .takeWhile(event -> !event.at().isAfter(moment))
                        .toList())
                .orElse(round)
                .used(moment);
    }

    /// The submissions for an exercise, from any page, made while the round ran; oldest first.
    private Stream<StoredSubmission> during(RoundState round, ExerciseId exercise) {
        Instant end = round.endedAt().orElse(Instant.MAX);
        return parts.apply(exercise).stream()
                .filter(id -> !id.is(ExerciseId.QUESTION))
                .flatMap(id -> journal.history().newest(Optional.of(id), Optional.empty(), SUBMISSIONS_MAX).stream())
                .filter(each ->
                        !each.at().isBefore(round.startedAt()) && !each.at().isAfter(end))
                .sorted(Comparator.comparing(StoredSubmission::at));
    }

    private boolean isSettled(RoundState round, RoundItem item) {
        Instant lately = clock.instant().minus(JUDGING_MAX);
        return round.endedAt().filter(lately::isAfter).isPresent()
                || during(round, item.plan().exercise())
                        .allMatch(each -> each.judged()
                                .filter(StoredSubmission.Judged::explained)
                                .isPresent());
    }

    private CodingEvidence evidence(RoundState round, RoundItem item, Problem problem, boolean early) {
        Instant solved = item.submissions().stream()
                .flatMap(sent -> journal.history().find(sent.id()).stream())
                .map(StoredSubmission::at)
                .max(Instant::compareTo)
                .orElse(round.startedAt());
        // The problem's own page has the same hints, and the solution.
        List<HintLog.Step> elsewhere = journal.hints().steps(problem.slug()).stream()
                .filter(step -> step.at().isAfter(round.startedAt().minus(FRESH)))
                .filter(step -> !step.at().isAfter(solved))
                .map(JournalEntry::body)
                .toList();
        List<Duration> hints = new ArrayList<>();
        elsewhere.stream()
                .filter(step -> step.kind() == Help.HINT && !item.hasHint(step.item()))
                .forEach(_ -> hints.add(Duration.ZERO));
        item.hints().forEach(hint -> hints.add(item.at(hint.seq())));
        return new CodingEvidence(
                problem.difficulty(),
                ComplexityGoal.of(problem),
                round.used(clock.instant()),
                early,
                item.askedFirst(),
                new CandidateTestChecker(problem, item, this::judgement).beforeSubmitting(),
                item.approaches().stream()
                        .map(each -> new Plan(
                                item.at(each.seq()),
                                item.isClear(each) || new ApproachAnalysis(each.text()).isClear(),
                                item.isClear(each),
                                Growth.of(each.costs().time())))
                        .toList(),
                attempts(item),
                hints,
                elsewhere.stream().anyMatch(step -> step.kind() == Help.EDITORIAL));
    }

    /// The submissions that have a verdict. Judge errors don't count against the candidate.
    public List<Attempt> attempts(RoundItem item) {
        return item.submissions().stream()
                .flatMap(sent -> judgement(sent.id())
                        .filter(each -> each.verdict() != Verdict.JUDGE_ERROR)
                        .map(each -> attempt(item.at(sent.seq()), each))
                        .stream())
                .toList();
    }

    private static Attempt attempt(Duration at, Judgement judgement) {
        return new Attempt(
                at,
                judgement.verdict(),
                judgement.testsPassed(),
                judgement.testsTotal(),
                judgement.complexity().flatMap(MeasuredComplexity::measured),
                reason(judgement),
                judgement.followUp());
    }

    /// Why a submission failed, if no test shows that; otherwise empty.
    public static String reason(Judgement judgement) {
        return judgement
                .failure()
                .filter(failure -> failure.test().isEmpty())
                .map(Judgement.Failure::message)
                .filter(message -> !message.isBlank())
                .map(message -> HumanFormat.capitalize(message) + (message.endsWith(".") ? "" : "."))
                .orElse("");
    }
}
