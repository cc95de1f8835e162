package onsite.app.study.importpreview;

import java.util.List;
import java.util.Optional;

/// What an import would do.
///
/// @param amount what it would add, such as `3 cards`; empty if nothing is new
/// @param items what Onsite understood, or a sample of it
/// @param losses what it would leave out, each with its cause
public record ImportPreview(
        Optional<String> amount, List<String> summary, List<Item> items, List<String> losses, SideBySide original) {
    public ImportPreview(Optional<String> amount, List<String> summary, List<Item> items, List<String> losses) {
        this(amount, summary, items, losses, SideBySide.NONE);
    }

    /// @param key for [ImportAnswers#skips]; empty if it can't be left out
    /// @param detail such as where it was found; may be empty
    public record Item(String key, String name, String detail, boolean skipped) {}
}
