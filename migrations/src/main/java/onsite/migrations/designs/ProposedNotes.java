package onsite.migrations.designs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import onsite.migrations.designs.DesignEvents.Event;

/// Before format 234, a note on a message could be a proposal, which the candidate accepted or dismissed later. This
/// settles each one in its own event, and blanks the estimates that never counted.
final class ProposedNotes {
    private ProposedNotes() {}

    static void settle(List<Event> events) {
        List<Event> notes = new ArrayList<>();
        for (Event event : events) {
            switch (event.json().path("type").asText()) {
                case "Observe" -> notes.add(event);
                case "Confirm" -> notes.forEach(ProposedNotes::confirm);
                case "Accept" -> {
                    notes.forEach(ProposedNotes::confirm);
                    event.cancel();
                }
                case "Dismiss" -> {
                    String id = event.json().path("id").asText();
                    notes.stream().filter(note -> isDismissed(note, id)).forEach(Event::cancel);
                    event.cancel();
                }
                default -> {}
            }
        }
        notes.stream().filter(ProposedNotes::isProposedEstimate).forEach(Event::cancel);
    }

    private static JsonNode observation(Event note) {
        return note.json().path("observation");
    }

    private static boolean isProposed(Event note) {
        return observation(note).at("/evidence/source").asText().equalsIgnoreCase("proposed");
    }

    private static boolean isProposedEstimate(Event note) {
        return isProposed(note) && observation(note).has("calculation");
    }

    private static boolean isDismissed(Event note, String id) {
        JsonNode subject = observation(note).path(isProposedEstimate(note) ? "id" : "topic");
        return subject.isTextual() && subject.asText().equals(id);
    }

    private static void confirm(Event note) {
        if (isProposed(note) && observation(note).path("evidence") instanceof ObjectNode evidence) {
            evidence.put("source", "confirmed");
        }
    }
}
