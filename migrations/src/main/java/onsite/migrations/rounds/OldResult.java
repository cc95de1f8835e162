package onsite.migrations.rounds;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import onsite.coach.mock.RoundMeasurement;
import onsite.coach.mock.RoundResult;
import onsite.coach.mock.RoundScore;
import onsite.coach.mock.Scorecard;
import onsite.coach.mock.WordsVote;
import onsite.coach.session.ScoreRow;
import onsite.exercise.Difficulty;
import onsite.exercise.Problem;
import onsite.exercise.interview.Grade;
import onsite.migrations.Exercises;
import onsite.migrations.json.Journal;
import onsite.migrations.json.Json;
import onsite.rubrics.Reading;

/// The result of a round that ended under the rules from before format 227, which stored none.
record OldResult(Journal journal, Exercises exercises, OldRound round) {
    /// The components of these three are the stored fields.
    private record Kept(Work work, Words words, RoundResult result, List<ScoreRow> gradeRows) {}

    private record Work(
            long ended,
            List<String> judged,
            boolean early,
            boolean solved,
            Optional<Grade> vote,
            Optional<Difficulty> hardest) {}

    private record Words(
            boolean given, boolean readingBegun, int followUps, Optional<WordsVote> read, Map<String, Grade> grades) {}

    /// Whether the content has everything that its points depend on.
    boolean hasContent() {
        return round.items().stream()
                .allMatch(item -> item.isProblem()
                        ? exercises.problem(item.exercise()).isPresent()
                        : !hasTimedStages(item)
                                || !exercises.stageMinutes(item.exercise()).isEmpty());
    }

    private static boolean hasTimedStages(OldItem item) {
        return item.exercise().is("levels") || item.exercise().is("integration");
    }

    JsonNode json() {
        boolean early = Scorecard.isEarly(round.used(), round.allowed());
        Map<Integer, Scorecard> scores = new TreeMap<>();
        if (!round.isShared()) {
            round.items().forEach(item -> score(item, early).ifPresent(score -> scores.put(item.index(), score)));
        }
        RoundMeasurement measured = RoundMeasurement.of(scores);
        boolean solved = round.items().stream()
                .flatMap(item -> item.submissions.stream())
                .anyMatch(sent -> OldVerdict.of(journal, sent.id())
                        .filter(OldVerdict::isAccepted)
                        .isPresent());
        var work = new Work(
                round.endedAt().orElseThrow().toEpochMilli(), judged(), early, solved, measured.vote(), hardest());
        Words words = words();
        JsonNode json = Json.write(new Kept(work, words, result(work, measured, words), gradeRows()));
        return sorted(json);
    }

    /// The engine's maps have no fixed order.
    private static JsonNode sorted(JsonNode kept) {
        Map<String, JsonNode> scores = new TreeMap<>();
        kept.at("/result/scores").forEachEntry(scores::put);
        ((ObjectNode) kept.path("result")).putObject("scores").setAll(scores);
        return kept;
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
                .map(result -> Scorecard.reported(result.points(), result.vote(), result.headline(), 0))
                .or(() -> new EditorPoints(journal, round, item)
                        .scorecard(exercises.stageMinutes(item.exercise()), early));
    }

    /// The ids of the runs and submissions whose verdicts are in.
    private List<String> judged() {
        Stream<Journal.Submitted> all = round.items().stream()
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

    private Words words() {
        Optional<Reading> found = journal.entries("reading", "round/" + round.id()).reversed().stream()
                .filter(_ -> round.hasReaders())
                .findFirst()
                .map(entry -> Json.read(entry.body(), Reading.class));
        if (found.isEmpty()) {
            boolean given = round.items().stream().anyMatch(OldItem::hasWritten)
                    || (round.needsReader()
                            && !journal.entriesLike("transcript", round.id() + "/%")
                                    .isEmpty());
            return new Words(given, false, 0, Optional.empty(), round.grades());
        }
        Reading reading = found.get();
        return new Words(
                true,
                round.needsReader() ? reading.hasBegun() : reading.hasFindingsOrReplies(),
                reading.parts().stream()
                        .mapToInt(part -> part.followUps().size())
                        .sum(),
                reading.vote().map(vote -> WordsVote.read(vote, reading.fits(), reading.level())),
                round.grades());
    }

    private RoundResult result(Work work, RoundMeasurement measured, Words words) {
        WordsVote wordsVote = words.read().orElseGet(() -> withoutReading(words));
        boolean gradesCount = round.needsReader() || wordsVote.state() == WordsVote.State.NONE;
        var rules = new RoundScore(
                work.early(),
                work.solved(),
                words.given(),
                gradesCount ? List.copyOf(words.grades().values()) : List.of(),
                true);
        if (round.isShared()) {
            return rules.withFriend(round.items().stream().anyMatch(OldItem::isProblem));
        }
        int measurable =
                (int) round.items().stream().filter(item -> !item.isQuestion()).count();
        return rules.of(measured, measurable, 2 * minutes(OldItem::isQuestion) > minutes(_ -> true), wordsVote);
    }

    private long minutes(Predicate<OldItem> which) {
        return round.items().stream()
                .filter(which)
                .mapToLong(item -> item.allotted().toMinutes())
                .sum();
    }

    private WordsVote withoutReading(Words words) {
        if (round.needsReader() || words.readingBegun()) {
            return WordsVote.of(WordsVote.State.AWAITED);
        }
        boolean hasApproach = round.items().stream()
                .flatMap(item -> item.approaches.stream())
                .anyMatch(each -> !each.text().isBlank());
        return round.hasReaders() && hasApproach ? WordsVote.of(WordsVote.State.CODE_ALONE) : WordsVote.NONE;
    }

    private List<ScoreRow> gradeRows() {
        return exercises.rubric(round.type()).stream()
                .flatMap(rubric -> rubric.criteria().stream())
                .flatMap(criterion -> Stream.ofNullable(round.grades().get(criterion.id()))
                        .map(grade -> new ScoreRow(criterion.name(), 0, 0, grade.label(), criterion.anchor(grade))))
                .toList();
    }
}
