package onsite.app.platform.rounds;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import onsite.app.platform.registry.ProblemLookup;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.store.SubmissionId;
import onsite.catalog.ProblemCatalog;
import onsite.coach.mock.AssessmentScore;
import onsite.coach.mock.CodingEvidence.Attempt;
import onsite.coach.mock.CodingMeasurement;
import onsite.coach.mock.EditorMeasurement;
import onsite.coach.mock.Measurement;
import onsite.coach.session.SessionScore;
import onsite.debrief.Measured;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Problem;
import onsite.exercise.Verdict;

/// Measures one user's rounds: each exercise's [Measure] selects the evidence for the rules in `onsite.coach.mock`.
/// Rules may change, so pages ask [RoundResults] for a result. Thread-safe.
public final class RoundScorer {

    private final Journal journal;
    private final ProblemLookup problems;
    private final Function<ExerciseId, Optional<TimedStages>> timing;
    private final Function<RoundPlan.Item, Measure> measures;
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
            Function<RoundPlan.Item, Measure> measures) {
        this.journal = journal;
        this.problems = new ProblemLookup(catalog, journal);
        this.timing = timing;
        this.measures = measures;
        this.submissions = new RoundSubmissions(journal, parts);
        var timeline = new RoundTimeline(journal);
        this.coding = new CodingEvidenceCollector(submissions, timeline, problems);
        this.editor = new EditorEvidenceCollector(submissions, timeline);
    }

    public Optional<Judgement> judgement(SubmissionId id) {
        return submissions.judgement(id);
    }

    /// @param early whether the round ended in its first third
    Measurement measure(RoundState round, boolean early) {
        if (round.plan().isAssessment()) {
            return AssessmentScore.of(
                    round.items().stream().map(item -> assessed(round, item)).toList(), early);
        }
        if (measurable(round).isEmpty()) {
            return new Measurement(
                    Measured.NOTHING, hasWords(round) || (round.plan().shared() && !early));
        }
        SortedMap<Integer, Measurement> parts = measureEach(round, early);
        if (early && parts.values().stream().anyMatch(Measurement::counts)) {
            parts = measureEach(round, false); // or leaving early would be a way out of the other exercises
        }
        Measurement whole = Measurement.of(parts, round.gradedItems().size());
        return round.plan().shared() || round.plan().needsReader() ? whole.needingReader() : whole;
    }

    /// A friend's design round has no simulator.
    List<RoundExerciseState> measurable(RoundState round) {
        return round.gradedItems().stream()
                .filter(item -> round.plan().shared()
                        ? item.isProblem()
                        : measures.apply(item.plan()) != StandardMeasure.NOTHING)
                .toList();
    }

    private boolean hasWords(RoundState round) {
        return round.items().stream().anyMatch(item -> !item.written().isBlank())
                || !new TranscriptStore(journal).of(round.id().text()).isEmpty();
    }

    /// Whether its result comes from running the work, so that it lacks nothing without a reader.
    boolean isJudgedByRunning(RoundState round) {
        return round.gradedItems().stream()
                .allMatch(item -> measures.apply(item.plan()).givesGrade());
    }

    private SortedMap<Integer, Measurement> measureEach(RoundState round, boolean early) {
        var parts = new TreeMap<Integer, Measurement>();
        for (RoundExerciseState item : measurable(round)) {
            parts.put(
                    item.index() + 1,
                    measures.apply(item.plan())
                            .of(new Measure.Work(this, round, item, early))
                            .orElseGet(() -> Measurement.unfinished("You didn't submit anything.", early)));
        }
        return parts;
    }

    /// Whether the content folder has everything that the round's measurements depend on.
    boolean hasContent(RoundState round) {
        return round.items().stream()
                .allMatch(item -> measures.apply(item.plan()).hasContent(new Measure.Work(this, round, item, false)));
    }

    Optional<Problem> problem(Measure.Work work) {
        return problems.at(work.item().exercise(), work.round().startedAt());
    }

    /// Empty if the problem no longer exists.
    Optional<Measurement> ofProblem(Measure.Work work) {
        return problem(work)
                .map(problem ->
                        CodingMeasurement.of(coding.evidence(work.round(), work.item(), problem, work.early())));
    }

    Optional<Measurement> byVerdicts(Measure.Work work, boolean hintsReveal) {
        return editor.verdicts(work.round(), work.item(), hintsReveal, work.early())
                .map(EditorMeasurement::measurement);
    }

    Optional<Measurement> byStages(Measure.Work work) {
        return stages(work.round(), work.item())
                .map(attempt -> editor.points(work.round(), work.item(), attempt, work.early()));
    }

    private AssessmentScore.Work assessed(RoundState round, RoundExerciseState item) {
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
        return new AssessmentScore.Work(judged, isPending, hadHelp);
    }

    /// The result of an interview on its own page, whose address ends with its id.
    Optional<Measurement> reported(RoundExerciseState item) {
        String session = item.room().substring(item.room().lastIndexOf('/') + 1);
        return item.result()
                .map(result -> journal.results(RoundEntries.SESSION_SCORE).all(session).stream()
                        .findFirst()
                        .map(SessionScore::measurement)
                        .orElseGet(() -> Measurement.judged(List.of(result.headline()), List.of(), result.vote())))
                .map(own ->
                        own.withHints(item.hints().size() + item.countedHelp().size()));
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

    /// A judgement as evidence.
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
                        .allMatch(item -> measures.apply(item.plan()) == StandardMeasure.REPORTED
                                && item.room().isEmpty());
    }
}
