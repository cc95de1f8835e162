package onsite.migrations.rounds;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.RoundType;
import onsite.migrations.json.Json;

/// A mock round, replayed from the events of format 232 and earlier.
final class OldRound {
    private static final Duration UNDO_END_MAX = Duration.ofMinutes(1);

    /// @param body in today's shape
    /// @param old as it was stored
    record Event(String kind, ObjectNode body, JsonNode old, Instant at) {}

    private final String id;
    private final List<Event> events;
    private final JsonNode plan;
    private final List<OldItem> items = new ArrayList<>();
    private final int planned;
    private Map<String, Grade> grades = Map.of();
    private int current;
    private Optional<Instant> runningSince;
    private Optional<Event> end = Optional.empty();
    private Optional<Grade> guess = Optional.empty();
    private Map<String, Grade> ownGrades = Map.of();
    private String remark = "";
    private Optional<Event> retried = Optional.empty();

    OldRound(String id, List<Event> events) {
        this.id = id;
        this.events = events;
        plan = events.getFirst().old();
        runningSince = Optional.of(startedAt());
        events.getFirst().body().path("items").forEach(item -> items.add(new OldItem(items.size(), item)));
        planned = items.size();
        for (int seq = 1; seq < events.size(); seq++) {
            take(events.get(seq), seq);
        }
    }

    private void take(Event event, int seq) {
        JsonNode body = event.body();
        int index = body.path("item").asInt(-1);
        switch (event.kind()) {
            case "predicted" -> guess = guess.or(() -> end.flatMap(_ -> guessed(body)));
            case "retried" -> {
                if (end.isEmpty() && retried.isEmpty()) {
                    retried = Optional.of(event);
                    stop(Instant.ofEpochMilli(body.path("before").asLong()));
                    runningSince = Optional.of(event.at());
                }
            }
            case "extra" -> {
                if (end.isEmpty()) {
                    lap(event.at());
                    current = items.size();
                    items.add(new OldItem(current, body.path("problem")));
                }
            }
            case "graded" -> grade(body);
            case "paused" -> stop(event.at());
            case "resumed" -> resume(event.at());
            case "ended" -> {
                stop(event.at());
                end = end.or(() -> Optional.of(event));
            }
            default -> {
                if (end.isEmpty() && index >= 0 && index < items.size()) {
                    lap(event.at());
                    if (event.kind().equals("item")) {
                        current = index;
                    } else {
                        items.get(index).take(event, seq);
                    }
                }
            }
        }
    }

    private static Optional<Grade> guessed(JsonNode predicted) {
        return predicted
                .optional("guess")
                .map(grade -> Json.read(grade, Grade.class))
                .or(() -> Optional.of(gradesIn(predicted).values())
                        .filter(all -> !all.isEmpty())
                        .map(RoundScore::vote));
    }

    private static Map<String, Grade> gradesIn(JsonNode event) {
        Map<String, Grade> all = new TreeMap<>();
        event.path("grades").forEachEntry((criterion, grade) -> all.put(criterion, Json.read(grade, Grade.class)));
        return all;
    }

    private void grade(JsonNode graded) {
        if (end.isEmpty() || graded.path("grades").isEmpty()) {
            return;
        }
        if (graded.path("by").asText().equals("interviewer")) {
            grades = gradesIn(graded);
            remark = graded.path("remark").asText("");
        } else {
            ownGrades = gradesIn(graded);
        }
    }

    private void resume(Instant at) {
        if (guess.isEmpty()
                && grades.isEmpty()
                && endedAt()
                        .filter(ended -> ended.plus(UNDO_END_MAX).isAfter(at))
                        .isPresent()) {
            end = Optional.empty();
        }
        if (end.isEmpty() && runningSince.isEmpty()) {
            runningSince = Optional.of(at);
        }
    }

    private void lap(Instant at) {
        if (runningSince.filter(at::isAfter).isPresent()) {
            stop(at);
            runningSince = Optional.of(at);
        }
    }

    private void stop(Instant at) {
        if (current < items.size()) {
            items.get(current).spend(running(at));
        }
        runningSince = Optional.empty();
    }

    private Duration running(Instant now) {
        return runningSince
                .map(since -> Duration.between(since, now))
                .filter(Duration::isPositive)
                .orElse(Duration.ZERO);
    }

    /// The time on the round's clock at a moment.
    Duration usedUntil(Instant moment) {
        OldRound then = asOf(moment);
        return then.items.stream().map(OldItem::used).reduce(then.running(moment), Duration::plus);
    }

    OldRound asOf(Instant moment) {
        List<Event> until =
                events.stream().takeWhile(event -> !event.at().isAfter(moment)).toList();
        return until.isEmpty() ? this : new OldRound(id, until);
    }

    /// The time on its clock at its end.
    Duration used() {
        return items.stream().map(OldItem::used).reduce(Duration.ZERO, Duration::plus);
    }

    String id() {
        return id;
    }

    String conversation(OldItem item) {
        return "round/" + id + "/" + item.index();
    }

    /// Without the extras.
    List<OldItem> items() {
        return items.subList(0, planned);
    }

    /// The problems that the candidate asked for with time to spare.
    List<OldItem> extras() {
        return items.subList(planned, items.size());
    }

    boolean reached(OldItem item) {
        return item.index() == current || item.hadTime || !item.clock.isEmpty();
    }

    /// The time on an exercise's own clock at a moment.
    Duration usedOn(OldItem item, Instant moment) {
        OldRound then = asOf(moment);
        return then.items
                .get(item.index())
                .used()
                .plus(then.current == item.index() ? then.running(moment) : Duration.ZERO);
    }

    /// When the event with this sequence number happened.
    Instant at(int seq) {
        return events.get(Math.clamp(seq, 0, events.size() - 1)).at();
    }

    /// The event's fields as they were stored.
    JsonNode stored(int seq) {
        return events.get(seq).old();
    }

    RoundType type() {
        return Json.read(events.getFirst().body().path("type"), RoundType.class);
    }

    Duration allowed() {
        return Duration.ofMinutes(plan.path("minutes").asInt());
    }

    Instant startedAt() {
        return events.getFirst().at();
    }

    Optional<Instant> endedAt() {
        return end.map(Event::at);
    }

    /// The interviewer's.
    Map<String, Grade> grades() {
        return grades;
    }

    String remark() {
        return remark;
    }

    Map<String, Grade> ownGrades() {
        return ownGrades;
    }

    Optional<Grade> guess() {
        return guess;
    }

    /// The id of its loop; may be empty.
    String loop() {
        return plan.path("loop").asText();
    }

    /// Whether its words could go to a reader, according to its converted plan.
    boolean takesReader() {
        return events.getFirst().body().path("reader").asBoolean();
    }

    boolean isRetry() {
        return retried.isPresent();
    }

    /// Whether a time lies in the part of the first round that this retry left out.
    boolean skips(Instant time) {
        return retried.filter(event ->
                        time.toEpochMilli() >= event.body().path("before").asLong() && time.isBefore(event.at()))
                .isPresent();
    }

    /// Whether it stored the interviewer's words and the code at each turn.
    boolean isRetraceable() {
        return end.filter(event -> event.body().path("retraceable").asBoolean()).isPresent();
    }

    boolean isAssessment() {
        return plan.path("items")
                .valueStream()
                .anyMatch(item -> item.path("assessed").asBoolean());
    }

    boolean isMostlyTalk() {
        long talk = items().stream()
                .filter(OldItem::isQuestion)
                .mapToLong(item -> item.allotted().toMinutes())
                .sum();
        return 2 * talk
                > items().stream()
                        .mapToLong(item -> item.allotted().toMinutes())
                        .sum();
    }

    boolean isShared() {
        return plan.path("shared").asBoolean();
    }

    /// True from format 226 on.
    boolean hasReaders() {
        return plan.path("rubrics").asBoolean();
    }

    boolean needsReader() {
        return hasReaders() && asksForWords();
    }

    boolean asksForWords() {
        return items.stream()
                .anyMatch(item -> item.isQuestion() || item.exercise().is("design"));
    }

    /// True from format 227 on.
    boolean beganWithConversations() {
        return hasReaders() && plan.path("conversation").asBoolean();
    }

    boolean endedBefore229() {
        return end.filter(event -> !event.old().path("rules").isInt()).isPresent();
    }

    /// Whether it's finished, and keeps the rules from before format 227.
    boolean isUnderOldRules() {
        return endedBefore229() && !beganWithConversations();
    }

    boolean hasUnspokenReplies() {
        return items().stream().anyMatch(item -> item.unspoken().findAny().isPresent());
    }
}
