package onsite.catalog.snapshot;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import onsite.catalog.Catalog;
import onsite.catalog.Decks;
import onsite.catalog.Diagnostic;
import onsite.catalog.interview.InterviewContent;

/// All that a content folder holds, and what is wrong in it.
///
/// @param snapshot where it's kept for the next start, if it is
public record Content(
        Path root, Catalog catalog, Decks decks, InterviewContent interview, Optional<Snapshot> snapshot) {

    /// Whatever lies there, this answers: a mistake of an author becomes a diagnostic.
    public static Content read(Path root) {
        Catalog catalog = Catalog.read(root);
        return new Content(root, catalog, Decks.read(root), InterviewContent.read(root, catalog), Optional.empty());
    }

    Content in(Snapshot kept) {
        return new Content(root, catalog, decks, interview, Optional.of(kept));
    }

    /// Something that takes long to make from the folder, and depends on nothing else. It's kept
    /// beside the snapshot until anything in the folder changes.
    ///
    /// @param name part of a file's name
    public <R extends Record> R extract(String name, Class<R> type, Supplier<R> make) {
        return snapshot.map(kept -> kept.extract(name, type, make)).orElseGet(make);
    }

    public List<Diagnostic> diagnostics() {
        return Stream.of(catalog.diagnostics(), decks.diagnostics(), interview.diagnostics())
                .flatMap(List::stream)
                .toList();
    }
}
