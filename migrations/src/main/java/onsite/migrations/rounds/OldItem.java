package onsite.migrations.rounds;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import onsite.exercise.ExerciseId;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.RoundType;
import onsite.interviewer.Intent;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.interviewer.Topic;
import onsite.migrations.json.Journal;
import onsite.migrations.json.Json;

/// One exercise of an [OldRound]. A `seq` is the position of an event in the round.
final class OldItem {
    private static final int STAGES_MAX = 20;

    /// @param index of the prepared question that it matched
    /// @param firstSeq the event that first asked it, before the candidate said what they meant
    record Asked(int seq, Optional<Integer> index, String text, List<Integer> maybe, int firstSeq, Intent intent) {}

    record Hint(int seq, int index, boolean given) {}

    record Approach(int seq, String text, Costs costs, boolean offTopic) {}

    record OwnTest(int seq, String input, String expected, String trace) {}

    record Sent(int seq, String id) {}

    /// What an interview on its own page reported.
    record Result(int points, Optional<Grade> vote, String headline) {}

    final List<Asked> asked = new ArrayList<>();
    final List<Hint> hints = new ArrayList<>();
    final List<Approach> approaches = new ArrayList<>();
    final List<OwnTest> tests = new ArrayList<>();
    final List<Sent> runs = new ArrayList<>();
    final List<Sent> submissions = new ArrayList<>();
    final NavigableMap<Integer, JsonNode> replies = new TreeMap<>();

    /// The time that it had taken at each of its events.
    final NavigableMap<Integer, Duration> clock = new TreeMap<>();

    final NavigableMap<Integer, String> said = new TreeMap<>();
    int stage;
    int stageSeq;
    Optional<Costs> complexity = Optional.empty();
    int complexitySeq;
    String notes = "";

    /// The address of its interview, if that ran on its own page.
    String room = "";

    boolean hadTime;
    Optional<Result> result = Optional.empty();

    private final int index;
    private final JsonNode plan;
    private Duration used = Duration.ZERO;

    OldItem(int index, JsonNode plan) {
        this.index = index;
        this.plan = plan;
    }

    void spend(Duration time) {
        used = used.plus(time);
        hadTime = true;
    }

    void take(OldRound.Event event, int seq) {
        clock.put(seq, used);
        if (result.isPresent() && Set.of("hint", "asked", "approach").contains(event.kind())) {
            return;
        }
        JsonNode body = event.body();
        String text = body.path("text").asText();
        if (body.has("reply")) {
            replies.put(seq, body.path("reply"));
        }
        switch (event.kind()) {
            case "stage" -> goTo(body.path("stage").asInt(), seq);
            case "asked" -> ask(body, seq);
            case "hint" -> {
                if (body.has("hint") && !hasHint(body.path("hint").asInt())) {
                    hints.add(new Hint(
                            seq, body.path("hint").asInt(), body.path("given").asBoolean()));
                }
            }
            case "approach" ->
                approaches.add(new Approach(
                        seq, text, costs(body), event.old().path("offTopic").asBoolean()));
            case "withdrawn" -> withdraw(body.path("message").asInt());
            case "complexity" -> {
                complexity = Optional.of(costs(body));
                complexitySeq = seq;
            }
            case "test" ->
                tests.add(new OwnTest(
                        seq,
                        body.path("input").asText(),
                        body.path("expected").asText(),
                        body.path("trace").asText()));
            case "run" -> body.optional("submission").ifPresent(id -> runs.add(new Sent(seq, id.asText())));
            case "submitted" ->
                body.optional("submission").ifPresent(id -> submissions.add(new Sent(seq, id.asText())));
            case "said" -> said.put(seq, text);
            case "opened" -> room = body.path("address").asText();
            case "notes" -> notes = text;
            case "scored" ->
                result = Optional.of(new Result(
                        body.path("points").asInt(),
                        body.optional("vote").map(vote -> Json.read(vote, Grade.class)),
                        body.path("headline").asText()));
            default -> {}
        }
    }

    private static Costs costs(JsonNode body) {
        return new Costs(
                body.path("time").asText(),
                body.path("space").asText(),
                body.path("timeAsSaid").asText(),
                body.path("spaceAsSaid").asText());
    }

    private void goTo(int next, int seq) {
        if (next >= 0 && next < STAGES_MAX) {
            stage = next;
            stageSeq = seq;
        }
    }

    private void ask(JsonNode body, int seq) {
        Intent intent =
                body.optional("intent").map(it -> Json.read(it, Intent.class)).orElse(Intent.QUESTION);
        Optional<Integer> question = body.optional("question").map(JsonNode::asInt);
        String text = body.path("text").asText();
        Optional<Asked> clarified = asked.stream()
                .filter(unclear -> text.isEmpty()
                        && question.filter(unclear.maybe()::contains).isPresent())
                .findFirst();
        if (clarified.isPresent()) {
            Asked unclear = clarified.get();
            asked.set(
                    asked.indexOf(unclear), new Asked(seq, question, unclear.text(), List.of(), unclear.seq(), intent));
        } else {
            asked.add(new Asked(seq, question, text, integers(body.path("maybe")), seq, intent));
        }
    }

    private static List<Integer> integers(JsonNode list) {
        return list.valueStream().map(JsonNode::asInt).toList();
    }

    /// Help that it got still counts.
    private void withdraw(int message) {
        asked.removeIf(each -> each.seq() == message);
        approaches.removeIf(each -> each.seq() == message);
        if (spoken(message).filter(reply -> reply.help() > 0).isEmpty()) {
            replies.remove(message);
        }
    }

    int index() {
        return index;
    }

    ExerciseId exercise() {
        return ExerciseId.of(plan.path("exercise").asText());
    }

    RoundType type() {
        return Json.read(plan.path("type"), RoundType.class);
    }

    Duration allotted() {
        return Duration.ofMinutes(plan.path("minutes").asInt());
    }

    boolean isTraced() {
        return plan.path("traced").asBoolean();
    }

    boolean isProblem() {
        return exercise().is(ExerciseId.PROBLEM);
    }

    boolean isQuestion() {
        return exercise().is(ExerciseId.QUESTION);
    }

    Duration used() {
        return used;
    }

    Duration at(int seq) {
        return clock.getOrDefault(seq, Duration.ZERO);
    }

    boolean hasHint(int hint) {
        return hints.stream().anyMatch(each -> each.index() == hint);
    }

    Stream<Integer> messages() {
        return Stream.concat(asked.stream().map(Asked::seq), approaches.stream().map(Approach::seq));
    }

    /// The messages whose replies weren't stored in words.
    Stream<Integer> unspoken() {
        return messages().filter(seq -> spoken(seq).isEmpty());
    }

    private JsonNode reply(int seq) {
        return replies.getOrDefault(seq, MissingNode.getInstance());
    }

    Optional<Reply> spoken(int seq) {
        return reply(seq)
                .optional("spoken")
                .map(spoken -> Reply.about(
                                Json.read(spoken.path("move"), Move.class),
                                Json.read(spoken.path("topic"), Topic.class),
                                spoken.path("words").asText())
                        .withHelp(spoken.path("help").asInt()));
    }

    /// Whether the interviewer took an approach for a plan.
    boolean isPlan(int seq) {
        return reply(seq).at("/spoken/plan").asBoolean(true);
    }

    /// The numbers of the prepared questions that a reply answers.
    List<Integer> facts(int seq) {
        return integers(reply(seq).path("facts"));
    }

    String model(int seq) {
        return reply(seq).path("model").asText();
    }

    /// What a reply said about the facts, before its own words.
    String answer(int seq) {
        return reply(seq).at("/spoken/answer").asText();
    }

    /// The replies in which the interviewer pointed to a failing case.
    List<Integer> counterexamples() {
        return replies.keySet().stream()
                .filter(seq -> spoken(seq)
                        .filter(it -> it.move() == Move.CHALLENGE && it.help() > 0)
                        .isPresent())
                .toList();
    }

    /// The id of its interview; empty unless that ran on its own page.
    String session() {
        return room.substring(room.lastIndexOf('/') + 1);
    }

    boolean isSolved(Journal journal) {
        return submissions.stream()
                .flatMap(sent -> OldVerdict.of(journal, sent.id()).stream())
                .anyMatch(OldVerdict::isAccepted);
    }

    List<String> answers() {
        return asked.stream()
                .filter(each -> each.intent() == Intent.ANSWER)
                .map(Asked::text)
                .toList();
    }

    /// The candidate's answers and notes.
    String written() {
        return (String.join("\n", answers()) + "\n" + notes).strip();
    }
}
