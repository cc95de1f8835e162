package onsite.app.platform.registry;

import java.util.List;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;

/// A question to the tutor, and the reply. Any part may be empty.
///
/// @param question empty if a hint named a known mistake
/// @param prepared from the exercise's own content, in Markdown
/// @param words the model's, which nothing has checked
/// @param checked what Onsite found by running the code
/// @param counted whether it counts as a hint
public record TutorExchange(
        String question, String prepared, String model, String words, List<String> checked, boolean counted) {
    /// The conversation with the tutor, keyed by the id of an exercise or a lesson.
    public static final JournalEntryKind<TutorExchange> KIND =
            JournalEntryKind.of("tutor", TutorExchange.class, Trait.COUNTED_BY_ID);

    public TutorExchange {
        checked = List.copyOf(checked);
    }

    public static TutorExchange ofMistake(String hint, boolean counted) {
        return new TutorExchange("", hint, "", "", List.of(), counted);
    }

    public boolean namesMistake() {
        return question.isEmpty();
    }
}
