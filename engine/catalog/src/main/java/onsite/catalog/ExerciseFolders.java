package onsite.catalog;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import onsite.catalog.file.UnreadableFileException;
import onsite.catalog.file.UntrustedFolder;
import onsite.exercise.Slug;

/// The content folder of one type of exercise, which holds a folder for each exercise.
///
/// @param noun for diagnostics, such as `lab`
/// @param example a valid slug
public record ExerciseFolders(String name, String noun, String example) {
    public interface Reader<E> {
        /// Empty if the exercise is invalid.
        ///
        /// @param type the folder that holds all exercises
        Optional<E> read(UntrustedFolder type, Slug slug) throws UnreadableFileException;
    }

    /// Loads the valid exercises. Never throws on bad content, and the type's folder may be missing.
    public <E> SortedMap<Slug, E> read(Path content, Diagnostics diagnostics, Reader<E> reader) {
        var all = new TreeMap<Slug, E>();
        try {
            UntrustedFolder root = UntrustedFolder.open(content);
            UntrustedFolder type = root.has(name) ? root.folder(name) : root;
            for (String each : root.has(name) ? type.names() : List.<String>of()) {
                if (Slug.isSlug(each) && type.isFolder(each)) {
                    reader.read(type, new Slug(each)).ifPresent(it -> all.put(new Slug(each), it));
                } else {
                    diagnostics.add(Path.of(name, each), 0, "a " + noun + " is a folder with a name like " + example);
                }
            }
        } catch (UnreadableFileException e) {
            diagnostics.add(Path.of(name), e);
        }
        return all;
    }
}
