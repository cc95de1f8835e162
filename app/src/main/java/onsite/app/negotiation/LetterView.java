package onsite.app.negotiation;

import java.util.List;
import java.util.stream.Stream;

/// A form, and the letter written from it.
///
/// @param text with the candidate's edits; empty until the form is complete
/// @param draft the same as Onsite wrote it
/// @param differs whether the text lacks the latest changes, because the candidate edited those
///   words
/// @param warnings about asking for too much
public record LetterView(TypedOffer form, String text, String draft, boolean differs, List<String> warnings) {
    public int lines() {
        return (int) text.lines().count() + 3;
    }

    /// Whether one of these fields has a value or a mistake, so that its fold has to be open.
    public boolean uses(String... fields) {
        return Stream.of(fields)
                .anyMatch(each -> form.has(each) || !form.complaint(each).isEmpty());
    }
}
