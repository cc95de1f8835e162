package onsite.incident.drill;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import onsite.catalog.Diagnostic;
import onsite.catalog.Diagnostics;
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
        var drills = new TreeMap<Slug, Drill>();
        var diagnostics = new Diagnostics();
        try {
            UntrustedFolder root = UntrustedFolder.open(contentRoot);
            for (String name : root.has(FOLDER)
                    ? UntrustedFolder.open(contentRoot.resolve(FOLDER)).names()
                    : List.<String>of()) {
                if (Slug.isSlug(name)) {
                    read(contentRoot, new Slug(name), diagnostics).ifPresent(drill -> drills.put(drill.slug(), drill));
                } else {
                    diagnostics.add(Path.of(FOLDER, name), 0, "a drill is a folder with a name like checkout-fails");
                }
            }
        } catch (UnreadableFileException e) {
            diagnostics.add(Path.of(FOLDER), e);
        }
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
