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

/// A mock round, replayed as far as the versions before format 229 knew its events.
final class OldRound {
    private static final Duration UNDO_END_MAX = Duration.ofMinutes(1);

    /// @param body in today's shape
    /// @param old as it was stored
    record Event(String kind, ObjectNode body, JsonNode old, Instant at) {}

    private final String id;
    private final List<Event> events;
    private final JsonNode plan;
    private final List<OldItem> items = new ArrayList<>();
    private final Map<String, Grade> grades = new TreeMap<>();
    private int current;
    private Optional<Instant> runningSince;
    private Optional<Event> end = Optional.empty();
    private boolean hasGuessed;

    OldRound(String id, List<Event> events) {
        this.id = id;
        this.events = events;
        plan = events.getFirst().old();
        runningSince = Optional.of(startedAt());
        events.getFirst().body().path("items").forEach(item -> items.add(new OldItem(items.size(), item)));
        for (int seq = 1; seq < events.size(); seq++) {
            take(events.get(seq), seq);
        }
    }

    private void take(Event event, int seq) {
        JsonNode body = event.body();
        int index = body.path("item").asInt(-1);
        switch (event.kind()) {
            case "predicted" ->
                hasGuessed |= end.isPresent()
                        && (body.has("guess") || !body.path("grades").isEmpty());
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

    private void grade(JsonNode graded) {
        if (end.isPresent()
                && !graded.path("grades").isEmpty()
                && graded.path("by").asText().equals("interviewer")) {
            grades.clear();
            graded.path("grades")
                    .forEachEntry((criterion, grade) -> grades.put(criterion, Json.read(grade, Grade.class)));
        }
    }

    private void resume(Instant at) {
        if (!hasGuessed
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

    List<OldItem> items() {
        return items;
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

    boolean isShared() {
        return plan.path("shared").asBoolean();
    }

    /// True from format 226 on.
    boolean hasReaders() {
        return plan.path("rubrics").asBoolean();
    }

    boolean needsReader() {
        return hasReaders()
                && items.stream()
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
        return items.stream().anyMatch(item -> item.unspoken().findAny().isPresent());
    }
}
