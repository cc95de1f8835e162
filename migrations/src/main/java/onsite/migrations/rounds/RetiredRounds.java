package onsite.migrations.rounds;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.migrations.json.Journal;
import onsite.migrations.json.Json;
import onsite.migrations.reviews.ProgramReviewConversion;

/// Keeps unfinished rounds and loops from waiting for something that no longer exists. It reads their events as
/// [RoundConversion] leaves them.
public record RetiredRounds(Journal journal) {
    private static final String KIND = "session";

    public void run() {
        for (List<Journal.Entry> events : journal.sessions(KIND).values()) {
            Journal.Entry plan = events.getFirst();
            String kind = plan.body().path("kind").asText();
            if (kind.equals("InterviewLoopPlan")) {
                journal.rewrite(plan, loop -> replaceInLoop(loop.at("/body/rounds"), events));
            } else if (kind.equals("RoundPlan")
                    && bodies(events, "Ended").findAny().isEmpty()) {
                journal.rewrite(plan, round -> replaceInRound(round.at("/body/items"), events));
                leaveRetiredSession(events);
            }
        }
    }

    private static void replaceInLoop(JsonNode rounds, List<Journal.Entry> events) {
        for (int i = 0; i < rounds.size(); i++) {
            if (!has(events, "Begun", "number", i + 1)) {
                rounds.path(i).path("exercises").forEach(RetiredRounds::askForPullRequests);
            }
        }
    }

    private static void replaceInRound(JsonNode items, List<Journal.Entry> events) {
        for (int i = 0; i < items.size(); i++) {
            if (!has(events, "Opened", "item", i)) {
                askForPullRequests(items.path(i));
            }
        }
    }

    private static void askForPullRequests(JsonNode planned) {
        if (planned instanceof ObjectNode item
                && ProgramReviewConversion.EXERCISES.containsKey(
                        item.path("exercise").asText())) {
            item.put("exercise", "reviews:changes");
        }
    }

    /// The session gets no vote, and the round goes on to its next question, or ends.
    private void leaveRetiredSession(List<Journal.Entry> events) {
        Journal.Entry plan = events.getFirst();
        int item = bodies(events, "Moved")
                .map(moved -> moved.path("item").asInt())
                .filter(index -> index >= 0)
                .reduce(0, (_, later) -> later);
        Optional<Journal.Entry> retired = bodies(events, "Opened")
                .filter(opened -> opened.path("item").asInt() == item)
                .map(opened -> opened.path("address").asText().replaceFirst(".*/", ""))
                .flatMap(session -> journal.current("retired", session).stream())
                .findFirst();
        if (retired.isEmpty() || has(events, "Scored", "item", item)) {
            return;
        }
        Instant at = retired.get().at();
        ObjectNode scored = Json.object()
                .put("item", item)
                .put("points", 0)
                .put("headline", "You hadn't finished this when Onsite stopped offering it.")
                .putNull("vote");
        append(plan.id(), "Scored", scored, at);
        if (item + 1 < plan.body().at("/body/items").size()) {
            append(plan.id(), "Moved", Json.object().put("item", item + 1), at);
        } else {
            append(plan.id(), "Ended", Json.object().put("item", item).put("retraceable", false), at);
        }
    }

    private void append(String round, String kind, ObjectNode body, Instant at) {
        ObjectNode event = Json.object().set("body", body);
        journal.append(KIND, round, event.put("kind", kind), at);
    }

    private static boolean has(List<Journal.Entry> events, String kind, String field, int value) {
        return bodies(events, kind).anyMatch(body -> body.path(field).asInt() == value);
    }

    private static Stream<JsonNode> bodies(List<Journal.Entry> events, String kind) {
        return events.stream()
                .filter(event -> event.body().path("kind").asText().equals(kind))
                .map(event -> event.body().path("body"));
    }
}
