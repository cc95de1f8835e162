package onsite.incident.drill;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import onsite.catalog.Diagnostic;
import onsite.catalog.Diagnostics;
import onsite.catalog.ExerciseFolders;
import onsite.catalog.file.UnreadableFileException;
import onsite.catalog.file.UntrustedFolder;
import onsite.exercise.Slug;

/// The drills loaded from a content folder, with diagnostics for the invalid ones.
///
/// @param drills the valid ones
public record DrillCatalog(SortedMap<Slug, Drill> drills, List<Diagnostic> diagnostics) {
    public static final String FOLDER = "incidents";
    private static final String FILE = "drill.yaml";

    public DrillCatalog {
        drills = Collections.unmodifiableSortedMap(new TreeMap<>(drills));
        diagnostics = diagnostics.stream().sorted().toList();
    }

    static Path file(Slug slug) {
        return Path.of(FOLDER, slug.text(), FILE);
    }

    /// Reads every folder below `incidents/`. An author's mistake becomes a diagnostic.
    public static DrillCatalog read(Path contentRoot) {
        var diagnostics = new Diagnostics();
        SortedMap<Slug, Drill> drills = new ExerciseFolders(FOLDER, "drill", "checkout-fails")
                .read(contentRoot, diagnostics, (_, slug) -> read(contentRoot, slug, diagnostics));
        return new DrillCatalog(drills, diagnostics.all());
    }

    private static Optional<Drill> read(Path root, Slug slug, Diagnostics diagnostics) {
        try {
            String text = UntrustedFolder.open(root.resolve(FOLDER).resolve(slug.text()))
                    .read(FILE);
            return new DrillFile(diagnostics.in(file(slug))).read(slug, text);
        } catch (UnreadableFileException e) {
            diagnostics.add(file(slug), e);
            return Optional.empty();
        }
    }
}
