package onsite.migrations.rounds;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import onsite.coach.session.ScoreRow;
import onsite.exercise.Difficulty;
import onsite.exercise.Problem;
import onsite.exercise.interview.Grade;
import onsite.exercise.text.HumanFormat;
import onsite.migrations.Exercises;
import onsite.migrations.advice.Reading;
import onsite.migrations.json.Database;
import onsite.migrations.json.Journal;
import onsite.migrations.json.Json;

/// The result of a finished round, as its debrief showed it. It's stored from format 227 on, and computed for rounds
/// that ended under earlier rules.
record OldResult(Journal journal, Exercises exercises, OldRound round) {
    /// What each grade meant, by round type and criterion.
    private static final JsonNode CRITERIA = Json.resource(OldResult.class, "criteria.json");

    /// An entry of the kind `round-result`.
    ///
    /// @param gradeRows the interviewer's grades, in the words that the rubric had at the time
    record Kept(Work work, Words words, RoundResult result, List<ScoreRow> gradeRows) {}

    /// @param judged the ids of the runs and submissions whose verdicts were in, sorted
    /// @param vote of the exercises alone
    record Work(
            long ended,
            List<String> judged,
            boolean early,
            boolean solved,
            Optional<Grade> vote,
            Optional<Difficulty> hardest) {}

    /// The facts that could arrive after the round.
    @JsonIgnoreProperties("followUps")
    record Words(boolean given, boolean readingBegun, Optional<WordsVote> read, Map<String, Grade> grades) {}

    /// Empty for a later round that has no result yet, and if an exercise is missing from the content.
    Optional<Kept> find(FinishedRound finished) {
        List<Kept> stored = journal.entries("round-result", round.id()).stream()
                .flatMap(entry -> Database.attempt(() -> Json.read(entry.body(), Kept.class)).stream())
                .filter(kept -> kept.work().ended() == finished.ended().toEpochMilli())
                .toList();
        Words words = words(finished);
        if (stored.isEmpty()) {
            return round.isUnderOldRules() && hasContent() ? Optional.of(computed(words)) : Optional.empty();
        }
        List<String> judged = judged();
        Kept first = stored.stream()
                .filter(kept -> kept.work().judged().containsAll(judged))
                .findFirst()
                .orElse(stored.getLast());
        if (round.isAssessment()) {
            return Optional.of(first);
        }
        // New words only got a new result once a page asked for it.
        return stored.stream()
                .filter(kept -> kept.work().equals(first.work())
                        && kept.words().equals(words)
                        && kept.result().scores().equals(first.result().scores()))
                .findFirst()
                .or(() -> Optional.of(combined(
                        first.work(),
                        first.result().scores(),
                        words,
                        first.result().wordsVote().state() != WordsVote.State.NONE)));
    }

    /// Whether the content has everything that its points depend on.
    private boolean hasContent() {
        return round.items().stream()
                .allMatch(item -> item.isProblem()
                        ? exercises.problem(item.exercise()).isPresent()
                        : !hasTimedStages(item)
                                || !exercises.stageMinutes(item.exercise()).isEmpty());
    }

    private static boolean hasTimedStages(OldItem item) {
        return item.exercise().is("levels") || item.exercise().is("integration");
    }

    private Kept computed(Words words) {
        boolean early = Scorecard.isEarly(round.used(), round.allowed());
        Map<Integer, Scorecard> scores = new TreeMap<>();
        if (!round.isShared()) {
            round.items().forEach(item -> score(item, early).ifPresent(score -> scores.put(item.index(), score)));
        }
        boolean solved = round.items().stream().anyMatch(item -> item.isSolved(journal));
        long ended = round.endedAt().orElseThrow().toEpochMilli();
        var work = new Work(
                ended, judged(), early, solved, RoundMeasurement.of(scores).vote(), hardest());
        boolean hasApproach = round.items().stream()
                .flatMap(item -> item.approaches.stream())
                .anyMatch(each -> !each.text().isBlank());
        return combined(work, scores, words, round.hasReaders() && hasApproach);
    }

    private Optional<Scorecard> score(OldItem item, boolean early) {
        if (item.isQuestion()) {
            return Optional.empty();
        }
        if (item.isProblem()) {
            return exercises
                    .problem(item.exercise())
                    .map(problem -> new CodingPoints(journal, round, item, problem).scorecard(early));
        }
        return item.result
                .map(result -> Scorecard.reported(result.points(), result.vote(), result.headline()))
                .or(() -> new EditorPoints(journal, round, item)
                        .scorecard(exercises.stageMinutes(item.exercise()), early));
    }

    /// The ids of the runs and submissions whose verdicts are in.
    private List<String> judged() {
        Stream<Journal.Submitted> all = Stream.concat(round.items().stream(), round.extras().stream())
                .flatMap(item -> Stream.concat(
                        EditorPoints.submissions(journal, round, item).stream(),
                        Stream.concat(item.runs.stream(), item.submissions.stream())
                                .flatMap(sent -> journal.submission(sent.id()).stream())));
        return all.filter(Journal.Submitted::explained)
                .map(Journal.Submitted::id)
                .distinct()
                .sorted()
                .toList();
    }

    private Optional<Difficulty> hardest() {
        List<OldItem> main = round.items().stream()
                .filter(item -> item.type() == round.type())
                .toList();
        return main.stream().allMatch(OldItem::isProblem)
                ? main.stream()
                        .flatMap(item -> exercises.problem(item.exercise()).stream())
                        .map(Problem::difficulty)
                        .max(Comparator.naturalOrder())
                : Optional.empty();
    }

    private boolean needsReader() {
        return round.takesReader() && round.asksForWords();
    }

    /// A design that the candidate pasted can't be simulated, so only its words count.
    private static boolean isPastedDesign(OldItem item) {
        return item.exercise().is("design") && item.exercise().isPasted();
    }

    private Words words(FinishedRound finished) {
        Optional<Reading> found = finished.reading();
        if (found.isEmpty()) {
            boolean given = round.items().stream()
                    .anyMatch(item -> !item.written().isEmpty() || (isPastedDesign(item) && item.result.isPresent()));
            return new Words(
                    given || (needsReader() && finished.wasRecorded()), false, Optional.empty(), round.grades());
        }
        Reading reading = found.get();
        return new Words(
                true,
                reading.hasFindingsOrReplies()
                        || (needsReader() && reading.waivedAt().isPresent()),
                reading.vote()
                        .map(vote -> new WordsVote(WordsVote.State.READ, Optional.of(vote), reading.lowerLevel())),
                round.grades());
    }

    /// @param explained whether a reader could check an explanation of the code
    private Kept combined(Work work, Map<Integer, Scorecard> scores, Words words, boolean explained) {
        WordsVote.State unread = explained ? WordsVote.State.CODE_ALONE : WordsVote.State.NONE;
        WordsVote wordsVote = words.read()
                .orElse(WordsVote.of(needsReader() || words.readingBegun() ? WordsVote.State.AWAITED : unread));
        boolean gradesCount = needsReader() || wordsVote.state() == WordsVote.State.NONE;
        var rules = new RoundScore(
                work.early(),
                work.solved(),
                words.given(),
                gradesCount ? List.copyOf(words.grades().values()) : List.of(),
                true);
        int measurable = (int) round.items().stream()
                .filter(item -> !item.isQuestion() && !isPastedDesign(item))
                .count();
        RoundResult result = round.isShared()
                ? rules.withFriend(round.items().stream().anyMatch(OldItem::isProblem))
                : rules.of(new RoundMeasurement(scores, work.vote()), measurable, round.isMostlyTalk(), wordsVote);
        return new Kept(work, words, result, describe(round, round.grades()));
    }

    /// In the rubric's order. A criterion that the rubric no longer has comes last, without its meaning.
    static List<ScoreRow> describe(OldRound round, Map<String, Grade> grades) {
        List<ScoreRow> rows = new ArrayList<>();
        Map<String, Grade> left = new TreeMap<>(grades);
        for (JsonNode criterion : CRITERIA.path(round.type().id())) {
            Optional.ofNullable(left.remove(criterion.path("id").asText()))
                    .ifPresent(grade -> rows.add(new ScoreRow(
                            criterion.path("name").asText(),
                            0,
                            0,
                            grade.label(),
                            criterion.path(grade.id()).asText())));
        }
        left.forEach((id, grade) ->
                rows.add(new ScoreRow(HumanFormat.capitalize(id.replace('-', ' ')), 0, 0, grade.label(), "")));
        return rows;
    }
}
