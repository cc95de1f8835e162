package onsite.explorer;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import onsite.catalog.Diagnostic;
import onsite.catalog.Diagnostics;
import onsite.catalog.file.UnreadableFileException;
import onsite.catalog.file.UntrustedFolder;
import onsite.exercise.Slug;

/// The katas loaded from a content folder, with diagnostics for the invalid ones.
///
/// @param katas the valid ones
public record KataCatalog(SortedMap<Slug, Kata> katas, List<Diagnostic> diagnostics) {
    private static final String THREADS = "threads";

    public KataCatalog {
        katas = Collections.unmodifiableSortedMap(new TreeMap<>(katas));
        diagnostics = diagnostics.stream().sorted().toList();
    }

    /// Reads every folder below `threads/`. An author's mistake becomes a diagnostic.
    public static KataCatalog read(Path contentRoot) {
        var katas = new TreeMap<Slug, Kata>();
        var diagnostics = new Diagnostics();
        try {
            UntrustedFolder root = UntrustedFolder.open(contentRoot);
            if (root.has(THREADS)) {
                UntrustedFolder threads = root.folder(THREADS);
                for (String name : threads.names()) {
                    Path folder = contentRoot.resolve(THREADS).resolve(name);
                    if (Slug.isSlug(name) && threads.isFolder(name)) {
                        KataReader.read(folder, diagnostics).ifPresent(kata -> katas.put(kata.slug(), kata));
                    } else {
                        diagnostics.add(folder, 0, "a kata is a folder with a name like bounded-queue");
                    }
                }
            }
        } catch (UnreadableFileException e) {
            diagnostics.add(contentRoot.resolve(THREADS), e);
        }
        return new KataCatalog(katas, diagnostics.all());
    }

    public static Path folder(Path contentRoot, Kata kata) {
        return contentRoot.resolve(THREADS).resolve(kata.slug().text());
    }
}
