package onsite.app.platform.rounds;

import static java.util.function.Predicate.not;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.store.HintLog;
import onsite.app.platform.store.HintLog.Help;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.store.SubmissionId;
import onsite.catalog.ProblemCatalog;
import onsite.coach.mock.CodingEvidence;
import onsite.coach.mock.CodingEvidence.Attempt;
import onsite.coach.mock.CodingEvidence.Plan;
import onsite.coach.mock.CodingScore;
import onsite.coach.mock.EditorExerciseScore;
import onsite.coach.mock.RoundMeasurement;
import onsite.coach.mock.Scorecard;
import onsite.coach.mock.StatedCost;
import onsite.coach.mock.TargetComplexity;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.MeasuredComplexity;
import onsite.exercise.Judgement.MeasuredMemory;
import onsite.exercise.Problem;
import onsite.exercise.Verdict;
import onsite.exercise.interview.RoundType;
import onsite.exercise.text.HumanFormat;
import onsite.interviewer.ComplexityGoal;
import onsite.interviewer.Costs;
import onsite.rubrics.Reading;
import onsite.runner.sandbox.HostFailure;

/// Collects the evidence of one user's rounds from their journal, for the rules in `onsite.coach.mock`. Their own
/// grades and guesses don't count as evidence. It always applies today's rules, so pages ask [RoundResults] for a
/// result. Thread-safe.
public final class RoundScorer {
    /// Someone who read the solution this recently still remembers it.
    private static final Duration FRESH = Duration.ofHours(1);

    private static final int SUBMISSIONS_MAX = 200;

    private final Journal journal;
    private final ProblemCatalog catalog;
    private final Function<ExerciseId, List<ExerciseId>> parts;
    private final Function<ExerciseId, Optional<TimedStages>> timing;
    private final Function<RoundPlan.Item, RoundRule> ruleOf;
    private final Clock clock;

    /// @param parts maps an exercise to its submission ids, one per stage
    /// @param timing empty unless an exercise earns points for each stage
    public RoundScorer(
            Journal journal,
            ProblemCatalog catalog,
            Function<ExerciseId, List<ExerciseId>> parts,
            Function<ExerciseId, Optional<TimedStages>> timing,
            Function<RoundPlan.Item, RoundRule> ruleOf,
            Clock clock) {
        this.journal = journal;
        this.catalog = catalog;
        this.parts = parts;
        this.timing = timing;
        this.ruleOf = ruleOf;
        this.clock = clock;
    }

    public Optional<Judgement> judgement(SubmissionId id) {
        return journal.history().find(id).flatMap(StoredSubmission::judgement);
    }

    public Optional<Reading> reading(RoundState round) {
        return round.plan().rules().hasReaders() ? journal.readings().find(round.subject()) : Optional.empty();
    }

    /// Scores each exercise. A round that a friend conducts has no scorecards.
    RoundMeasurement measure(RoundState round, boolean early) {
        Map<Integer, Scorecard> scores = new TreeMap<>();
        if (!round.plan().shared()) {
            for (RoundExerciseState item : round.gradedItems()) {
                score(round, item, early).ifPresent(score -> scores.put(item.index(), score));
            }
        }
        return RoundMeasurement.of(scores);
    }

    boolean isSolved(RoundState round) {
        return round.items().stream().flatMap(item -> attempts(item).stream()).anyMatch(Attempt::accepted);
    }

    /// Whether the content folder has everything that the round's points depend on.
    boolean hasContent(RoundState round) {
        return round.items().stream().allMatch(item -> switch (ruleOf.apply(item.plan())) {
            case CODING -> catalog.problem(item.exercise().slug()).isPresent();
            case STAGES -> timing(item.exercise()).isPresent();
            case REPORTED, VERDICTS, VERDICTS_WITH_REVEALING_HINTS, WORDS -> true;
        });
    }

    /// @param judged the ids of the runs and submissions whose verdicts are in, sorted
    /// @param complete whether every run and submission has its verdict
    record Judging(List<String> judged, boolean complete) {}

    Judging judging(RoundState round) {
        Set<String> judged = new TreeSet<>();
        boolean complete = true;
        for (RoundExerciseState item : round.items()) {
            List<StoredSubmission> all =
                    new ArrayList<>(during(round, item.exercise()).toList());
            Set<SubmissionId> listed = all.stream().map(StoredSubmission::id).collect(Collectors.toSet());
            item.sent()
                    .filter(sent -> !listed.contains(sent.id()))
                    .forEach(sent -> journal.history().find(sent.id()).ifPresent(all::add));
            for (StoredSubmission each : all) {
                if (isExplained(each)) {
                    judged.add(each.id().text());
                } else {
                    complete = false;
                }
            }
        }
        return new Judging(List.copyOf(judged), complete);
    }

    private static boolean isExplained(StoredSubmission submission) {
        return submission.judged().filter(StoredSubmission.Judged::explained).isPresent();
    }

    private Optional<Scorecard> score(RoundState round, RoundExerciseState item, boolean early) {
        Supplier<Optional<Scorecard>> byVerdicts =
                () -> verdicts(round, item, early).map(EditorExerciseScore::scorecard);
        return switch (ruleOf.apply(item.plan())) {
            case CODING ->
                catalog.problem(item.exercise().slug())
                        .map(problem -> CodingScore.of(evidence(round, item, problem, early)));
            case REPORTED -> reported(item).or(byVerdicts);
            case STAGES ->
                stages(round, item)
                        .map(attempt -> points(round, item, attempt, early))
                        .or(byVerdicts);
            case VERDICTS, VERDICTS_WITH_REVEALING_HINTS -> byVerdicts.get();
            case WORDS -> Optional.empty();
        };
    }

    private static Optional<Scorecard> reported(RoundExerciseState item) {
        int hints = item.rules().countsHelp()
                ? item.hints().size() + item.countedHelp().size()
                : 0;
        return item.result()
                .map(result -> Scorecard.reported(result.points(), result.vote(), result.headline(), hints));
    }

    public Optional<TimedStages> timing(ExerciseId exercise) {
        return timing.apply(exercise);
    }

    /// Empty unless the exercise has timed stages, and a submission has a verdict.
    public Optional<TimedStagesAttempt> stages(RoundState round, RoundExerciseState item) {
        return timing(item.exercise())
                .map(stages -> new TimedStagesAttempt(
                        stages,
                        parts.apply(item.exercise()),
                        // A list of submissions leaves out the results of single tests.
                        judged(round, item).stream()
                                .flatMap(each -> journal.history().find(each.id()).stream())
                                .toList(),
                        at -> usedUntil(round, at),
                        Duration.ofMinutes(round.plan().minutes())))
                .filter(attempt -> !attempt.submissions().isEmpty());
    }

    private Scorecard points(RoundState round, RoundExerciseState item, TimedStagesAttempt attempt, boolean early) {
        Instant until = attempt.passed(attempt.numbers().getLast())
                .orElse(attempt.submissions().getLast())
                .at();
        boolean readSolution = !opened(Help.EDITORIAL, round, item, until).isEmpty();
        return attempt.score(early, countHelp(round, item, until), readSolution).scorecard();
    }

    /// The submissions from any page that were made during the round and have a verdict, oldest first.
    public List<StoredSubmission> judged(RoundState round, RoundExerciseState item) {
        return during(round, item.exercise())
                .filter(each ->
                        each.judgement().filter(not(HostFailure::prevented)).isPresent())
                .toList();
    }

    /// The evidence for an exercise that's solved in the shared editor; empty without a verdict.
    private Optional<EditorExerciseScore> verdicts(RoundState round, RoundExerciseState item, boolean early) {
        List<StoredSubmission> all = judged(round, item);
        if (all.isEmpty()) {
            return Optional.empty();
        }
        Optional<EditorExerciseScore.Solved> solved = all.stream()
                .filter(each -> each.submission().exercise().equals(item.exercise()))
                .filter(each -> each.judgement().orElseThrow().verdict() == Verdict.ACCEPTED)
                .findFirst()
                .map(StoredSubmission::at)
                .map(at -> solved(round, item, at));
        List<Verdict> verdicts = all.stream()
                .map(each -> each.judgement().orElseThrow().verdict())
                .toList();
        String last = all.getLast().judgement().orElseThrow().label();
        boolean hintsTell = ruleOf.apply(item.plan()) == RoundRule.VERDICTS_WITH_REVEALING_HINTS;
        return Optional.of(new EditorExerciseScore(hintsTell, round.plan().minutes(), early, verdicts, last, solved));
    }

    private EditorExerciseScore.Solved solved(RoundState round, RoundExerciseState item, Instant at) {
        Duration took = usedUntil(round, at);
        boolean readSolution = !opened(Help.EDITORIAL, round, item, at).isEmpty();
        List<Integer> hints = hints(round, item, at);
        if (!item.rules().countsHelp()) {
            return new EditorExerciseScore.Solved(took, readSolution, hints);
        }
        long stages = judged(round, item).stream()
                .map(each -> each.submission().exercise())
                .distinct()
                .count();
        double helpPerStage = (double) countHelp(round, item, at) / stages;
        boolean unexplained =
                item.plan().type() == RoundType.DEBUGGING && item.approach().isEmpty();
        return new EditorExerciseScore.Solved(took, readSolution, hints, helpPerStage, unexplained);
    }

    /// The hints, and the replies that count like hints, by then.
    private int countHelp(RoundState round, RoundExerciseState item, Instant until) {
        return hints(round, item, until).size()
                + asOf(round, until).items().get(item.index()).countedHelp().size();
    }

    /// Whether the round asks for words about this exercise, although its points don't depend on them.
    boolean wantsExplanation(RoundExerciseState item) {
        return switch (ruleOf.apply(item.plan())) {
            case STAGES, VERDICTS, VERDICTS_WITH_REVEALING_HINTS -> item.rules().wantsExplanations();
            case REPORTED ->
                item.rules().wantsExplanations()
                        && (item.plan().type() == RoundType.CODE_REVIEW
                                || item.plan().type() == RoundType.ASSISTED);
            case CODING, WORDS -> false;
        };
    }

    /// The indexes of the hints that the candidate had by then, from the exercise's page or from the interviewer.
    private List<Integer> hints(RoundState round, RoundExerciseState item, Instant until) {
        Stream<Integer> asked =
                asOf(round, until).items().get(item.index()).hints().stream().map(RoundExerciseState.Hint::index);
        return Stream.concat(opened(Help.HINT, round, item, until).stream(), asked)
                .distinct()
                .toList();
    }

    /// The indexes of the help that the candidate opened on the exercise's own page, just before or during the round.
    private List<Integer> opened(Help kind, RoundState round, RoundExerciseState item, Instant until) {
        return journal.hints().steps(HintLog.name(item.exercise())).stream()
                .filter(step -> step.at().isAfter(round.startedAt().minus(FRESH))
                        && !step.at().isAfter(until))
                .filter(step -> step.body().kind() == kind)
                .map(step -> step.body().item())
                .distinct()
                .toList();
    }

    /// The round's timer reading at that moment.
    private Duration usedUntil(RoundState round, Instant moment) {
        return asOf(round, moment).used(moment);
    }

    RoundState asOf(RoundState round, Instant moment) {
        return RoundState.of(journal.sessions().of(round.id()).stream()
                        .takeWhile(event -> !event.at().isAfter(moment))
                        .toList())
                .orElse(round);
    }

    /// Whether the candidate had submitted code for an exercise before this moment, here or on another site.
    boolean wasSubmitted(ExerciseId exercise, Instant before) {
        return submissions(exercise).anyMatch(each -> each.at().isBefore(before));
    }

    /// Empty for anything but a coding problem.
    Optional<Difficulty> difficulty(RoundExerciseState item) {
        return item.isProblem() ? catalog.problem(item.exercise().slug()).map(Problem::difficulty) : Optional.empty();
    }

    Optional<Difficulty> hardest(RoundState round) {
        List<RoundExerciseState> main = round.mainItems();
        return main.stream().allMatch(RoundExerciseState::isProblem)
                ? main.stream().flatMap(item -> difficulty(item).stream()).max(Comparator.naturalOrder())
                : Optional.empty();
    }

    /// Whether the candidate only saw the start page of an interview that runs on its own page.
    boolean wasNeverEntered(RoundState round) {
        return !round.ended()
                && round.items().stream()
                        .allMatch(item -> ruleOf.apply(item.plan()) == RoundRule.REPORTED
                                && item.room().isEmpty());
    }

    private Stream<StoredSubmission> submissions(ExerciseId exercise) {
        return parts.apply(exercise).stream()
                .filter(id -> !id.is(ExerciseId.QUESTION))
                .flatMap(id -> journal.history().newest(Optional.of(id), Optional.empty(), SUBMISSIONS_MAX).stream());
    }

    /// The submissions for an exercise, from any page, made while the round ran; oldest first.
    private Stream<StoredSubmission> during(RoundState round, ExerciseId exercise) {
        Instant end = round.endedAt().orElse(Instant.MAX);
        return submissions(exercise)
                .filter(each ->
                        !each.at().isBefore(round.startedAt()) && !each.at().isAfter(end))
                .sorted(Comparator.comparing(StoredSubmission::at));
    }

    private CodingEvidence evidence(RoundState round, RoundExerciseState item, Problem problem, boolean early) {
        Instant solved = item.submissions().stream()
                .flatMap(sent -> journal.history().find(sent.id()).stream())
                .map(StoredSubmission::at)
                .max(Instant::compareTo)
                .orElse(round.startedAt());
        // The problem's own page has the same hints, and the solution.
        List<Duration> hints = new ArrayList<>();
        opened(Help.HINT, round, item, solved).stream()
                .filter(not(item::hasHint))
                .forEach(_ -> hints.add(Duration.ZERO));
        item.hints().forEach(hint -> hints.add(item.at(hint.seq())));
        item.countedHelp().forEach(seq -> hints.add(item.at(seq)));
        hints.sort(Comparator.naturalOrder());
        return new CodingEvidence(
                problem.difficulty(),
                TargetComplexity.of(problem),
                Duration.ofMinutes(item.plan().minutes()),
                round.used(clock.instant()),
                early,
                item.askedFirst(),
                new CandidateTestChecker(problem, item, this::judgement).beforeSubmitting(),
                item.approaches().stream()
                        .map(each -> new Plan(
                                item.at(each.seq()),
                                item.isClear(each) || item.rules().creditsUnclear(each),
                                item.isClear(each),
                                each.costs().statedTime(),
                                claimedSpace(item, each.costs(), problem)))
                        .toList(),
                attempts(item),
                hints,
                !opened(Help.EDITORIAL, round, item, solved).isEmpty(),
                new FollowUpAnswers(item).isIncomplete(),
                item.plan().traced());
    }

    /// A claim in the candidate's own variables, such as O(amount), gets the benefit of the doubt.
    private static Optional<StatedCost> claimedSpace(RoundExerciseState item, Costs claim, Problem problem) {
        if (!item.rules().checksSpace() || claim.space().isEmpty()) {
            return Optional.empty();
        }
        Optional<StatedCost> read = claim.statedSpace();
        return read.isEmpty() && item.rules().readsOwnVariables()
                ? Optional.of(ComplexityGoal.of(problem).assumeSpace(claim.space()))
                : read;
    }

    /// A judgement as evidence for the points.
    public Attempt attempt(RoundExerciseState item, Judgement judgement) {
        return attempt(item.used(), judgement, space(item, judgement));
    }

    /// The submissions that have a verdict. Judge errors don't count against the candidate.
    public List<Attempt> attempts(RoundExerciseState item) {
        return item.submissions().stream()
                .flatMap(sent -> judgement(sent.id())
                        .filter(each -> each.verdict() != Verdict.JUDGE_ERROR)
                        .map(each -> attempt(item.at(sent.seq()), each, space(item, each)))
                        .stream())
                .toList();
    }

    /// The problem's expected space, unless the code measurably needs less or more. A measurement includes the answer,
    /// so it only counts as more if it's above what the judge expected with the answer.
    private Optional<ComplexityClass> space(RoundExerciseState item, Judgement judgement) {
        Optional<MeasuredMemory> extra =
                judgement.complexity().flatMap(MeasuredComplexity::memory).flatMap(MeasuredMemory::extra);
        return catalog.problem(item.exercise().slug())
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
