package onsite.app.platform.html;

import io.javalin.http.Context;
import java.util.Optional;

/// The candidate's star and note on the exercise that a page shows.
///
/// @param address where its forms go
/// @param markdown empty without a note
/// @param version see [FormParams#seen]
/// @param draft the name of its form's draft
/// @param delete the address of the page that deletes it; empty without a note
public record NotePanel(
        String address, boolean starred, String markdown, Html html, String version, String draft, String delete) {
    private static final String ATTRIBUTE = NotePanel.class.getName();

    /// Adds it to the page that answers this request.
    public void showOn(Context context) {
        context.attribute(ATTRIBUTE, this);
    }

    public static Optional<NotePanel> of(Context context) {
        return Optional.ofNullable(context.attribute(ATTRIBUTE));
    }
}
