package onsite.concurrency;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import onsite.catalog.Diagnostic;
import onsite.catalog.Diagnostics;
import onsite.catalog.ExerciseFolders;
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
        var diagnostics = new Diagnostics();
        SortedMap<Slug, Kata> katas = new ExerciseFolders(THREADS, "kata", "bounded-queue")
                .read(
                        contentRoot,
                        diagnostics,
                        (type, slug) -> KataReader.read(type.path().resolve(slug.text()), diagnostics));
        return new KataCatalog(katas, diagnostics.all());
    }

    public static Path folder(Path contentRoot, Kata kata) {
        return contentRoot.resolve(THREADS).resolve(kata.slug().text());
    }
}
