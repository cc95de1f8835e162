package onsite.coach.session;

import java.time.Instant;
import java.util.List;
import java.util.StringJoiner;
import onsite.exercise.ExerciseId;

/// A session of an exercise or a mode that no longer exists, as plain text. If it was finished, a [SessionScore] has
/// the same id. The components are part of the data format.
///
/// @param round the id of the enclosing mock round, or empty
/// @param conversation may be empty
public record RetiredSession(
        ExerciseId exercise, String title, String round, Instant began, List<Message> conversation, List<Part> parts) {
    public record Message(String speaker, String text) {}

    /// One piece of the work, such as a question with its answers.
    public record Part(String title, List<Item> items) {
        public Part {
            items = List.copyOf(items);
        }
    }

    /// @param language the id of the language if the text is code, `text` for other preformatted text, or else empty
    public record Item(String label, String text, String language) {}

    public RetiredSession {
        conversation = List.copyOf(conversation);
        parts = List.copyOf(parts);
    }

    /// The parts as one text, for a reader.
    public String work() {
        var text = new StringJoiner("\n\n");
        for (Part part : parts) {
            text.add(part.title());
            part.items().forEach(item -> text.add(item.label() + ":\n" + item.text()));
        }
        return text.toString();
    }
}
