package onsite.codebase;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import onsite.catalog.file.UnreadableFileException;
import onsite.catalog.file.UntrustedFolder;
import onsite.exercise.Language;

/// A multi-file program.
///
/// @param files contents by file name; only files in its language are compiled
public record Codebase(Language language, SortedMap<String, String> files) {

    public Codebase {
        files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
    }

    /// Reads every file but `README.md`.
    public static Codebase read(Language language, UntrustedFolder folder) throws UnreadableFileException {
        var files = new TreeMap<String, String>();
        for (String name : folder.names()) {
            if (!folder.isFolder(name)) {
                files.put(name, folder.read(name));
            }
        }
        return new Codebase(language, files);
    }

    /// Returns only the source files, chosen by the language's file extension.
    public SortedMap<String, String> sources() {
        var sources = new TreeMap<>(files);
        sources.keySet().removeIf(name -> !name.endsWith("." + language.extension()));
        return sources;
    }

    /// Applies the edits in order.
    ///
    /// @throws IllegalArgumentException if one doesn't apply; the message says why
    public Codebase with(List<LinePatch> edits) {
        var changed = new TreeMap<>(files);
        for (LinePatch edit : edits) {
            changed.put(edit.file(), edit.applyTo(changed.getOrDefault(edit.file(), "")));
        }
        return new Codebase(language, changed);
    }
}
