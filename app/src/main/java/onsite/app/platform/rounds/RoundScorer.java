package onsite.app.platform.rounds;

import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import onsite.app.platform.pasted.ProblemLookup;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.store.SubmissionId;
import onsite.catalog.ProblemCatalog;
import onsite.coach.mock.AssessmentScore;
import onsite.coach.mock.CodingEvidence.Attempt;
import onsite.coach.mock.CodingScore;
import onsite.coach.mock.EditorExerciseScore;
import onsite.coach.mock.RoundMeasurement;
import onsite.coach.mock.Scorecard;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Problem;
import onsite.exercise.Verdict;
import onsite.rubrics.Reading;

/// Scores one user's rounds: each exercise's [RoundRule] selects the evidence for the rules in `onsite.coach.mock`.
/// The user's own grades and guesses don't count as evidence.  Rules may change, so pages ask
/// [RoundResults] for a result. Thread-safe.
public final class RoundScorer {
    private final Journal journal;
    private final ProblemLookup problems;
    private final Function<ExerciseId, Optional<TimedStages>> timing;
    private final Function<RoundPlan.Item, RoundRule> ruleOf;
    private final RoundSubmissions submissions;
    private final CodingEvidenceCollector coding;
    private final EditorEvidenceCollector editor;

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
        this.problems = new ProblemLookup(catalog, journal);
        this.timing = timing;
        this.ruleOf = ruleOf;
        this.submissions = new RoundSubmissions(journal, parts);
        var timeline = new RoundTimeline(journal);
        this.coding = new CodingEvidenceCollector(submissions, timeline, problems, clock);
        this.editor = new EditorEvidenceCollector(submissions, timeline);
    }

    public Optional<Judgement> judgement(SubmissionId id) {
        return submissions.judgement(id);
    }

    public Optional<Reading> reading(RoundState round) {
        return round.plan().reader() ? new ReadingStore(journal).find(round.subject()) : Optional.empty();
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
            case CODING -> problems.at(item.exercise(), round.startedAt()).isPresent();
            case STAGES -> timing(item.exercise()).isPresent();
            case TESTS, REPORTED, REPORTED_WITH_EXPLANATION, VERDICTS, VERDICTS_WITH_REVEALING_HINTS, BUG_FIX, WORDS ->
                true;
        });
    }

    private Optional<Scorecard> score(RoundState round, RoundExerciseState item, boolean early) {
        if (item.plan().lacksSimulation()) {
            // Its room can rule out a yes, but only a reader can give one.
            return item.result()
                    .filter(result ->
                            result.vote().filter(vote -> !vote.isForHiring()).isPresent())
                    .map(result ->
                            new Scorecard(List.of(), result.vote(), List.of(result.headline()), Optional.empty()));
        }
        RoundRule rule = ruleOf.apply(item.plan());
        Supplier<Optional<Scorecard>> byVerdicts =
                () -> editor.verdicts(round, item, rule, early).map(EditorExerciseScore::scorecard);
        return switch (rule) {
            case CODING ->
                problems.at(item.exercise(), round.startedAt())
                        .map(problem -> CodingScore.of(coding.evidence(round, item, problem, early)));
            case REPORTED, REPORTED_WITH_EXPLANATION -> reported(item).or(byVerdicts);
            case STAGES ->
                stages(round, item)
                        .map(attempt -> editor.points(round, item, attempt, early))
                        .or(byVerdicts);
            case VERDICTS, VERDICTS_WITH_REVEALING_HINTS, BUG_FIX -> byVerdicts.get();
            case TESTS -> Optional.of(byTests(round, item));
            case WORDS -> Optional.empty();
        };
    }

    private Scorecard byTests(RoundState round, RoundExerciseState item) {
        List<Judgement> judged = item.submissions().stream()
                .flatMap(sent -> submissions.judgement(sent.id()).stream())
                .filter(each -> each.verdict() != Verdict.JUDGE_ERROR)
                .toList();
        // An earlier judge error doesn't matter once the candidate has submitted again.
        boolean isPending = item.submissions().reversed().stream()
                .limit(1)
                .anyMatch(last -> submissions
                        .judgement(last.id())
                        .filter(judged::contains)
                        .isEmpty());
        var timeline = new RoundTimeline(journal);
        Instant end = round.endedAt().orElse(Instant.MAX);
        boolean hadHelp = timeline.hadReadSolution(round, item, end)
                || !timeline.hintsOpened(round, item, end).isEmpty();
        return AssessmentScore.problem(judged, isPending, hadHelp);
    }

    private static Optional<Scorecard> reported(RoundExerciseState item) {
        int hints = item.hints().size() + item.countedHelp().size();
        return item.result()
                .map(result -> Scorecard.reported(result.points(), result.vote(), result.headline(), hints));
    }

    public Optional<TimedStages> timing(ExerciseId exercise) {
        return timing.apply(exercise);
    }

    /// Empty unless the exercise has timed stages, and a submission has a verdict.
    public Optional<TimedStagesAttempt> stages(RoundState round, RoundExerciseState item) {
        return timing(item.exercise()).flatMap(stages -> editor.stages(round, item, stages));
    }

    /// The submissions from any page that were made during the round and have a verdict, oldest first.
    public List<StoredSubmission> judged(RoundState round, RoundExerciseState item) {
        return submissions.judged(round, item);
    }

    RoundSubmissions submissions() {
        return submissions;
    }

    /// A judgement as evidence for the points.
    public Attempt attempt(RoundExerciseState item, Judgement judgement) {
        return coding.attempt(item, judgement);
    }

    /// The submissions that have a verdict. Judge errors don't count against the candidate.
    public List<Attempt> attempts(RoundExerciseState item) {
        return coding.attempts(item);
    }

    /// Why a submission failed, if no test shows that; otherwise empty.
    public static String reason(Judgement judgement) {
        return CodingEvidenceCollector.reason(judgement);
    }

    /// Whether the round asks for words about this exercise, apart from a coding problem's approach.
    boolean wantsExplanation(RoundExerciseState item) {
        return ruleOf.apply(item.plan()).asksForExplanation();
    }

    /// Empty for anything but a coding problem.
    Optional<Difficulty> difficulty(RoundExerciseState item) {
        return item.isProblem() ? problems.at(item.exercise(), Instant.MAX).map(Problem::difficulty) : Optional.empty();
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
                        .allMatch(item -> ruleOf.apply(item.plan()).isReported()
                                && item.room().isEmpty());
    }
}
