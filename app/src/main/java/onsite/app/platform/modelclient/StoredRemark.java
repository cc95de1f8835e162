package onsite.app.platform.modelclient;

import java.util.List;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntryKind;

/// A remark that a model added to a conversation before format 226. Onsite shows them, and makes no new ones.
///
/// @param turn the turn that it responds to
public record StoredRemark(int turn, String model, String text) {
    /// The LLM interviewer's remarks.
    public static final JournalEntryKind<JournalEntryKind.Fields> KIND =
            JournalEntryKind.of("remark", JournalEntryKind.Fields.class);

    /// Oldest first.
    ///
    /// @param conversation its id, unique among all features
    public static List<StoredRemark> of(Journal journal, String conversation) {
        return journal.entries(KIND).all(conversation).stream()
                .map(entry -> entry.body().fields())
                .filter(fields -> fields.getOrDefault("turn", "").matches("\\d{1,9}"))
                .map(fields -> new StoredRemark(
                        Integer.parseInt(fields.getOrDefault("turn", "")),
                        fields.getOrDefault("model", ""),
                        fields.getOrDefault("text", "")))
                .filter(remark -> !remark.text().isEmpty())
                .toList();
    }

    /// Labels the remark as AI-generated, unlike scripted lines.
    public String speaker() {
        return "Interviewer (AI: " + model + ")";
    }
}
