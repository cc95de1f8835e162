package onsite.app.career.negotiation;

import java.util.List;
import java.util.stream.Stream;

/// The counteroffer form, and the letter generated from it.
///
/// @param text with the candidate's edits; empty until the form is complete
/// @param draft the generated text, without edits
/// @param differs whether the text lacks the latest changes, because they conflict with the candidate's edits
/// @param warnings about asking for too much
public record CounterOfferView(
        NegotiationOfferForm form, String text, String draft, boolean differs, List<String> warnings) {
    public int lines() {
        return (int) text.lines().count() + 3;
    }

    /// Whether any of these fields has a value or an error, so that their section must be expanded.
    public boolean uses(String... fields) {
        return Stream.of(fields)
                .anyMatch(each -> form.has(each) || !form.complaint(each).isEmpty());
    }
}
