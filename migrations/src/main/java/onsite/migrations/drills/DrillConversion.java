package onsite.migrations.drills;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.coach.session.RetiredSession;
import onsite.coach.session.RetiredSession.Item;
import onsite.coach.session.RetiredSession.Message;
import onsite.coach.session.RetiredSession.Part;
import onsite.exercise.ExerciseId;
import onsite.incident.drill.Drill;
import onsite.migrations.Exercises;
import onsite.migrations.advice.Debrief;
import onsite.migrations.json.Database;
import onsite.migrations.json.Journal;
import onsite.migrations.json.Json;

/// Replaces the events of each conversation with a [RetiredSession] of the same id, and stores its score. It reads the
/// events as [onsite.migrations.records.SessionEvents] leaves them.
public record DrillConversion(Journal journal, Exercises exercises) {
    private static final String SCORE = "session-score";

    public void run() {
        journal.sessions("shift").forEach((id, entries) -> {
            if (entries.getFirst().body().hasNonNull("talk")) {
                Database.attempt(() -> retire(id, entries)).ifPresent(session -> {
                    entries.forEach(journal::delete);
                    journal.append("retired", id, session, entries.getLast().at());
                });
            } else {
                journal.rewrite(entries.getFirst(), begin -> begin.remove("talk"));
            }
        });
    }

    private JsonNode retire(String id, List<Journal.Entry> entries) {
        List<JsonNode> events =
                entries.stream().<JsonNode>map(Journal.Entry::body).toList();
        ExerciseId exercise = ExerciseId.of(events.getFirst().path("exercise").asText());
        Optional<Drill> drill = exercises.drill(exercise.slug());
        Optional<DrillConversation> conversation = drill.map(it -> new DrillConversation(it, events));
        List<Part> parts = new ArrayList<>();
        if (conversation.isPresent() && events.stream().anyMatch(event -> is(event, "End"))) {
            keepScore(id, conversation.get(), entries.getLast().at());
            parts.addAll(solution(drill.orElseThrow(), conversation.get().answers()));
        }
        feedback(id).ifPresent(parts::add);
        return Json.write(new RetiredSession(
                exercise,
                drill.map(Drill::name).orElse(exercise.slug().text()) + ", incident interview",
                events.getFirst().path("round").asText(""),
                entries.getFirst().at(),
                conversation.map(DrillConversation::lines).orElseGet(() -> withoutReplies(events)),
                parts));
    }

    private static boolean is(JsonNode event, String type) {
        return event.path("type").asText().equals(type);
    }

    private void keepScore(String id, DrillConversation conversation, Instant at) {
        if (journal.entries(SCORE, id).isEmpty()) {
            journal.append(SCORE, id, Json.write(new DrillConversationScore(conversation).score()), at);
        }
    }

    private static List<Part> solution(Drill drill, List<String> answers) {
        List<Item> compared = new ArrayList<>();
        for (int i = 0; i < drill.followUps().size(); i++) {
            Drill.FollowUp question = drill.followUps().get(i);
            compared.add(new Item(question.asks(), "A strong answer: " + String.join(" ", question.touches()), ""));
            if (i < answers.size()) {
                compared.add(new Item("You said", answers.get(i), ""));
            }
        }
        return List.of(
                new Part(
                        "What happened",
                        List.of(new Item("The cause", drill.cause().says(), ""))),
                new Part("Your answers next to strong ones", compared));
    }

    /// A reader's feedback on the answers to the follow-up questions had a page of its own.
    private Optional<Part> feedback(String id) {
        Optional<String> text = Debrief.textOfReading(journal, "shift/" + id);
        journal.entries("reading", "shift/" + id).forEach(journal::delete);
        return text.map(it -> new Part("Feedback on your answers", List.of(new Item("Feedback", it, "text"))));
    }

    /// For a drill that's no longer in the content.
    private static List<Message> withoutReplies(List<JsonNode> events) {
        List<Message> lines = new ArrayList<>();
        for (JsonNode event : events) {
            if (is(event, "Say") || is(event, "Action")) {
                lines.add(new Message("You", event.path("text").asText("")));
            } else if (is(event, "Cause")) {
                List<String> chosen = List.of(
                        event.path("where").asText(),
                        event.path("what").asText(),
                        event.path("since").asText());
                lines.add(new Message("You", "My diagnosis: " + String.join("; ", chosen) + "."));
            }
        }
        return lines;
    }
}
