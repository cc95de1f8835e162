package onsite.catalog.snapshot;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/// A file that holds what a content folder was read as, beside the state that the folder was in.
///
/// @param file its extracts lie beside it, and their names begin with its name
/// @param state of the folder
public record Snapshot(Path file, long state) {

    /// What the folder holds now: from the file where the folder is as it was when the file was
    /// written, and otherwise from the folder, whereupon the file is written anew. A file that
    /// can't be read or written is as good as none.
    ///
    /// @param root the content folder, absolute
    /// @param file whose folder exists; written by the same build of the program
    public static Content read(Path root, Path file) {
        Optional<FolderState> state = FolderState.of(root);
        if (state.isEmpty()) {
            return Content.read(root);
        }
        var kept = new KeptFile(file, state.get().digest());
        return kept.read(Content.class).orElseGet(() -> {
            Content content = Content.read(root);
            Content marked = content.in(new Snapshot(file, kept.key()));
            return kept.write(marked, state.get()::isSettledAt) ? marked : content;
        });
    }

    /// Whether nothing in a content folder has changed since then, as far as can be told.
    public static boolean isUnchangedSince(Path root, Instant moment) {
        return FolderState.of(root).filter(state -> state.isSettledAt(moment)).isPresent();
    }

    <R extends Record> R extract(String name, Class<R> type, Supplier<R> make) {
        var kept = new KeptFile(file.resolveSibling(file.getFileName() + "." + name), state);
        return kept.read(type).orElseGet(() -> {
            R made = make.get();
            kept.write(made, _ -> true);
            return made;
        });
    }
}
