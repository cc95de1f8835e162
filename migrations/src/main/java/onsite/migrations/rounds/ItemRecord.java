package onsite.migrations.rounds;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.catalog.InputNotation;
import onsite.codebase.diff.MultiFileDiff;
import onsite.exercise.Problem;
import onsite.exercise.text.HumanFormat;
import onsite.interviewer.Brief;
import onsite.interviewer.SaidLine;
import onsite.migrations.Exercises;
import onsite.migrations.advice.Advice;
import onsite.migrations.advice.Timeline;
import onsite.migrations.advice.Timeline.Entry;
import onsite.migrations.advice.Timeline.Kind;
import onsite.migrations.advice.Timeline.Moment;
import onsite.migrations.json.Journal;
import onsite.migrations.json.Json;

/// Puts the messages, the code and the verdicts of one exercise of a finished round in order.
final class ItemRecord {
    private static final int INPUT_CHARACTERS_MAX = 600;

    /// The code at some moment.
    record Version(Moment moment, String language, Map<String, String> files) {}

    /// @param line the id of the interviewer's line about it
    record Judged(Version code, String exercise, OldVerdict verdict, String line) {
        Moment moment() {
            return code.moment();
        }
    }

    final OldItem item;

    /// For the stage that the candidate reached.
    final Optional<Brief> brief;

    final List<Judged> judged;
    final List<SaidLine> lines;

    /// Oldest first, each different from the one before.
    final List<Version> versions;

    final Timeline timeline;

    private final Journal journal;
    private final Exercises exercises;
    private final OldRound round;
    private final Optional<Problem> problem;

    ItemRecord(Journal journal, Exercises exercises, OldRound round, OldItem item) {
        this.journal = journal;
        this.exercises = exercises;
        this.round = round;
        this.item = item;
        problem = exercises.problem(item.exercise());
        judged = item.isProblem() ? judgedInRound(item.submissions.stream()) : judgedInEditor();
        List<Brief> briefs = briefs();
        brief = briefs.stream().findFirst();
        lines = new StoredConversation(journal, round, item, briefs).lines();
        versions = versions();
        timeline = timeline();
    }

    /// Of the event with this sequence number.
    Moment moment(int seq) {
        return new Moment(item.index(), round.at(seq), item.at(seq));
    }

    private Moment end() {
        return new Moment(item.index(), round.endedAt().orElseThrow(), item.used());
    }

    private List<Judged> judgedInRound(Stream<OldItem.Sent> all) {
        return all.flatMap(sent -> journal
                        .submission(sent.id())
                        .flatMap(stored -> judged(stored, moment(sent.seq()), "on-" + sent.seq()))
                        .stream())
                .toList();
    }

    private List<Judged> judgedInEditor() {
        return EditorPoints.submissions(journal, round, item).stream()
                .flatMap(stored -> judged(
                        stored,
                        new Moment(item.index(), stored.at(), round.usedOn(item, stored.at())),
                        "on-" + stored.id())
                        .stream())
                .filter(each -> !each.verdict().isHostFailure())
                .toList();
    }

    private Optional<Judged> judged(Journal.Submitted stored, Moment moment, String line) {
        var code = new Version(moment, stored.language(), files(Json.parse(stored.files())));
        return OldVerdict.of(journal, stored.id()).map(verdict -> new Judged(code, stored.exercise(), verdict, line));
    }

    private static Map<String, String> files(JsonNode json) {
        Map<String, String> files = new TreeMap<>();
        json.forEachEntry((name, text) -> files.put(name, text.asText()));
        return files;
    }

    /// From the stage that the candidate reached back to the first. The last stage has the exercise's own id.
    private List<Brief> briefs() {
        int reached = 1
                + judged.stream()
                        .filter(each -> each.verdict().isAccepted() && !item.isProblem())
                        .mapToInt(each -> each.exercise().equals(item.exercise().text())
                                ? EditorPoints.STAGES_MAX
                                : EditorPoints.ids(item).indexOf(each.exercise()))
                        .max()
                        .orElse(0);
        return IntStream.iterate(reached, stage -> stage > 0, stage -> stage - 1)
                .boxed()
                .flatMap(stage -> exercises.brief(item.type(), item.exercise(), stage).stream())
                .toList();
    }

    /// The run right before a submission may be Onsite's check of a dry run.
    private List<Judged> ownRuns() {
        return judgedInRound(item.runs.stream()
                .filter(run -> item.submissions.stream()
                        .noneMatch(sent -> sent.seq() == run.seq() + 1
                                && item.at(sent.seq()).minus(item.at(run.seq())).toSeconds() == 0)));
    }

    private List<Version> versions() {
        List<Version> all = new ArrayList<>();
        Map<Integer, JsonNode> snapshots = new TreeMap<>();
        journal.entries("code-snapshot", round.conversation(item))
                .forEach(entry -> snapshots.put(
                        entry.body().path("turn").asInt(), entry.body().path("code")));
        snapshots.forEach((turn, code) ->
                all.add(new Version(moment(turn), code.path("language").asText(), files(code.path("files")))));
        Stream.concat(judged.stream(), ownRuns().stream()).forEach(each -> all.add(each.code()));
        lastDraft().ifPresent(all::add);
        all.removeIf(version -> version.files().isEmpty() || !item.room.isEmpty());
        all.sort(Comparator.comparing(version -> version.moment().at()));
        return IntStream.range(0, all.size())
                .filter(i -> i == 0 || !text(all.get(i)).equals(text(all.get(i - 1))))
                .mapToObj(all::get)
                .toList();
    }

    /// Empty if the candidate submitted something after their last edit.
    private Optional<Version> lastDraft() {
        String places =
                item.isProblem() ? round.id() + "/" + item.index() : "round:" + round.id() + "-" + item.index() + "%";
        return journal.latestDraft(places)
                .filter(draft -> !draft.source().isBlank()
                        && judged.stream().noneMatch(each -> each.moment().at().isAfter(draft.at())))
                .map(draft -> new Version(
                        end(),
                        draft.language(),
                        hasSeveralFiles() ? split(draft.source()) : Map.of("", draft.source())));
    }

    private boolean hasSeveralFiles() {
        return Set.of("object", "integration", "squash")
                .contains(item.exercise().kind());
    }

    /// An editor's text has a line `//// NAME` before each file.
    private static Map<String, String> split(String text) {
        Map<String, String> files = new TreeMap<>();
        for (String file : text.split("(?:^|\n)//// ")) {
            String[] parts = file.split("\n", 2);
            if (parts.length == 2) {
                files.put(parts[0], parts[1]);
            }
        }
        return files;
    }

    private String text(Version code) {
        if (item.exercise().is("squash")) {
            return Advice.changes(MultiFileDiff.between(exercises.starter(item.exercise()), code.files()));
        }
        return String.join(
                "\n",
                code.files().entrySet().stream()
                        .map(file -> (hasSeveralFiles() ? "//// " + file.getKey() + "\n" : "") + file.getValue())
                        .toList());
    }

    private Timeline timeline() {
        List<Entry> entries = new ArrayList<>();
        versions.forEach(version -> entries.add(new Entry(Kind.WORK, version.moment(), text(version))));
        for (OldItem.OwnTest test : item.tests) {
            String words = "Test: " + show(test.input()) + " → " + test.expected() + " " + test.trace();
            entries.add(new Entry(Kind.WORK, moment(test.seq()), HumanFormat.oneLine(words)));
        }
        ownRuns()
                .forEach(run -> entries.add(new Entry(
                        Kind.RESULT, run.moment(), "Test run: " + run.verdict().label())));
        judged.forEach(each -> entries.add(entry(each)));
        lines.stream().filter(said -> !said.line().words().isBlank()).forEach(said -> entries.add(entry(said)));
        if (!item.notes.isBlank()) {
            entries.add(new Entry(Kind.CANDIDATE, end(), item.notes));
        }
        entries.sort(Comparator.comparing(Entry::at));
        return new Timeline(entries);
    }

    private String show(String input) {
        return problem.map(it -> InputNotation.showInput(it.signature(), input)).orElse(input);
    }

    Entry entry(Judged submission) {
        OldVerdict verdict = submission.verdict();
        String input = verdict.text("/failure/smallest/input")
                .or(() -> verdict.text("/failure/input"))
                .filter(_ -> problem.isPresent())
                .map(json -> show(json).strip())
                .filter(shown -> shown.length() <= INPUT_CHARACTERS_MAX && !shown.contains("`"))
                .map(shown -> " on " + shown)
                .orElse("");
        String message = verdict.text("/failure/smallest/message")
                .filter(text -> !text.isEmpty())
                .or(() -> verdict.text("/failure/message"))
                .orElse("");
        return new Entry(
                Kind.RESULT,
                submission.moment(),
                ("Submission: " + verdict.label() + input + ". " + HumanFormat.capitalize(message)).strip());
    }

    private Entry entry(SaidLine said) {
        Moment moment = judged.stream()
                .filter(each -> each.line().equals(said.id()))
                .findFirst()
                .map(Judged::moment)
                .orElseGet(() -> moment(said.after()));
        return new Entry(
                said.line().byCandidate() ? Kind.CANDIDATE : Kind.INTERVIEWER,
                moment,
                said.line().words());
    }
}
