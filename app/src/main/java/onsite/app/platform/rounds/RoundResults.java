package onsite.app.platform.rounds;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import onsite.app.platform.rounds.KeptRound.Words;
import onsite.app.platform.rounds.KeptRound.Work;
import onsite.app.platform.rounds.RoundSubmissions.Judging;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.SessionId;
import onsite.coach.mock.AssessmentScore;
import onsite.coach.mock.RoundMeasurement;
import onsite.coach.mock.RoundResult;
import onsite.coach.mock.RoundScore;
import onsite.coach.mock.Scorecard;
import onsite.coach.mock.WordsVote;
import onsite.coach.session.ScoreRow;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.RoundType;
import onsite.exercise.interview.Rubric;
import onsite.rubrics.Reading;

/// The results of one person's rounds. A result is stored once its round has ended and its verdicts are in. After that,
/// new rules and new content don't change it. New facts do:
///
/// - An undone end or a late verdict: the round is scored again.
/// - A transcript, a reading or a friend's grades: they're combined with the stored scorecards.
///
/// Thread-safe.
public final class RoundResults {
    /// How long after its end a round waits for verdicts.
    private static final Duration JUDGING_MAX = Duration.ofMinutes(10);

    private final Journal journal;
    private final RoundScorer scorer;
    private final Map<RoundType, Rubric> rubrics;
    private final Clock clock;
    private final Map<End, Judging> fullyJudged = new ConcurrentHashMap<>();

    private record End(SessionId round, Instant at) {}

    /// @param isFinal false while the round runs, a verdict is due, or an exercise is missing from the content
    private record Outcome(KeptRound round, boolean isFinal) {}

    /// @param rubrics for the interviewer's grades
    public RoundResults(Journal journal, RoundScorer scorer, Map<RoundType, Rubric> rubrics, Clock clock) {
        this.journal = journal;
        this.scorer = scorer;
        this.rubrics = rubrics;
        this.clock = clock;
    }

    public RoundScorer scorer() {
        return scorer;
    }

    /// The result of a round, or the one it would have if it ended now.
    public RoundResult of(RoundState round) {
        return outcome(round).round().result();
    }

    /// Whether its problems were all rated easy at the time.
    boolean wasEasy(RoundState round) {
        return outcome(round).round().work().hardest().equals(Optional.of(Difficulty.EASY));
    }

    /// The interviewer's grades, in the rubric's order.
    public List<ScoreRow> gradeRows(RoundState round) {
        return outcome(round).round().gradeRows();
    }

    /// Stores the round's result if it's due.
    ///
    /// @return empty if the result isn't final yet
    public Optional<KeptRound> keep(RoundState round) {
        if (!round.ended()) {
            return Optional.empty();
        }
        Outcome outcome = outcome(round);
        return outcome.isFinal() ? Optional.of(outcome.round()) : Optional.empty();
    }

    private Outcome outcome(RoundState round) {
        Words words = words(round);
        if (!round.ended()) {
            Judging judging = scorer.submissions().judging(round);
            return new Outcome(score(round, judging, words, judging.complete()), false);
        }
        Instant ended = round.endedAt().orElseThrow();
        // Read this before scoring, so that a verdict that arrives meanwhile counts as new.
        Judging judging = judging(round, ended);
        List<KeptRound> stored = journal.results(KeptRound.KIND).all(round.id().text());
        Predicate<KeptRound> coversWork = kept ->
                kept.work().ended().equals(ended) && kept.work().judged().containsAll(judging.judged());
        Optional<KeptRound> first = stored.stream().filter(coversWork).findFirst();
        if (first.isPresent()) {
            return new Outcome(withWords(round, first.get(), words, stored), true);
        }

        boolean settled = judging.complete() || ended.plus(JUDGING_MAX).isBefore(clock.instant());
        KeptRound scored = score(round, judging, words, settled);
        if (!settled || !scorer.hasContent(round)) {
            return new Outcome(scored, false);
        }
        KeptRound kept = store(round, scored, coversWork);
        return new Outcome(withWords(round, kept, words, List.of(kept)), true);
    }

    /// The result that combines the first scorecards with these words.
    private KeptRound withWords(RoundState round, KeptRound first, Words words, List<KeptRound> stored) {
        Map<Integer, Scorecard> scores = first.result().scores();
        Predicate<KeptRound> applies = kept -> kept.work().equals(first.work())
                && kept.result().scores().equals(scores)
                && kept.words().equals(words);
        return stored.stream()
                .filter(applies)
                .findFirst()
                .orElseGet(() -> store(round, combine(round, first.work(), scores, words, true), applies));
    }

    private KeptRound store(RoundState round, KeptRound result, Predicate<KeptRound> applies) {
        return journal.results(KeptRound.KIND).keep(round.id().text(), result, applies, clock.instant());
    }

    private Judging judging(RoundState round, Instant ended) {
        var end = new End(round.id(), ended);
        Judging known = fullyJudged.get(end);
        if (known != null) {
            return known;
        }
        Judging judging = scorer.submissions().judging(round);
        if (judging.complete()) {
            fullyJudged.put(end, judging);
        }
        return judging;
    }

    private KeptRound score(RoundState round, Judging judging, Words words, boolean settled) {
        Instant now = clock.instant();
        boolean early = round.isEarly(now);
        RoundMeasurement measured = scorer.measure(round, early);
        var work = new Work(
                round.endedAt().orElse(now),
                judging.judged(),
                early,
                scorer.isSolved(round),
                measured.vote(),
                scorer.hardest(round));
        return combine(round, work, measured.scores(), words, settled);
    }

    private KeptRound combine(
            RoundState round, Work work, Map<Integer, Scorecard> scores, Words words, boolean settled) {
        if (round.plan().isAssessment()) {
            return new KeptRound(work, words, AssessmentScore.result(scores, work.early(), settled), List.of());
        }
        WordsVote wordsVote = words.read().orElseGet(() -> withoutReading(round, words));
        // Grades can't stand in for the reading of an approach.
        boolean gradesCount = round.plan().needsReader() || wordsVote.state() == WordsVote.State.NONE;
        List<Grade> grades = gradesCount ? List.copyOf(words.grades().values()) : List.of();
        var rules = new RoundScore(work.early(), work.solved(), words.given(), grades, settled);
        int exercises = (int) round.gradedItems().stream()
                .filter(item ->
                        !item.exercise().is(ExerciseId.QUESTION) && !item.plan().lacksSimulation())
                .count();
        var measured = new RoundMeasurement(scores, work.vote());
        RoundResult result = round.plan().shared()
                ? rules.withFriend(round.items().stream().anyMatch(RoundExerciseState::isProblem))
                : rules.of(measured, exercises, round.plan().isMostlyTalk(), wordsVote);
        return new KeptRound(work, words, result, describeGrades(round));
    }

    private Words words(RoundState round) {
        Optional<Reading> found = scorer.reading(round);
        if (found.isEmpty()) {
            return new Words(hasWords(round), false, 0, Optional.empty(), round.interviewer());
        }
        Reading reading = found.get();
        int followUps = reading.parts().stream()
                .mapToInt(part -> part.followUps().size())
                .sum();
        Optional<WordsVote> read = reading.vote().map(vote -> WordsVote.read(vote, reading.fits(), reading.level()));
        // Skipping the follow-up questions mustn't cost a round the vote for its code.
        boolean hasBegun = round.plan().needsReader() ? reading.hasBegun() : reading.hasFindingsOrReplies();
        return new Words(true, hasBegun, followUps, read, round.interviewer());
    }

    private boolean hasWords(RoundState round) {
        return round.items().stream()
                        .anyMatch(item -> !item.written().isBlank()
                                || (item.plan().lacksSimulation()
                                        && item.result().isPresent()))
                || (round.plan().needsReader()
                        && !new TranscriptStore(journal).of(round.id().text()).isEmpty());
    }

    /// Once a reader has doubts about an approach, the code alone no longer gets the vote.
    private WordsVote withoutReading(RoundState round, Words words) {
        if (round.plan().needsReader() || words.readingBegun()) {
            return WordsVote.of(WordsVote.State.AWAITED);
        }
        boolean approach = round.plan().reader()
                && round.items().stream()
                        .anyMatch(item -> item.approach().isPresent() || scorer.wantsExplanation(item));
        return approach ? WordsVote.of(WordsVote.State.CODE_ALONE) : WordsVote.NONE;
    }

    private List<ScoreRow> describeGrades(RoundState round) {
        Rubric rubric = rubrics.get(round.plan().type());
        if (rubric == null) {
            return List.of();
        }
        List<ScoreRow> rows = new ArrayList<>();
        for (Rubric.Criterion criterion : rubric.criteria()) {
            Grade grade = round.interviewer().get(criterion.id());
            if (grade != null) {
                rows.add(new ScoreRow(criterion.name(), 0, 0, grade.label(), criterion.anchor(grade)));
            }
        }
        return List.copyOf(rows);
    }
}
