package onsite.catalog.guide;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import onsite.catalog.file.Folder;
import onsite.catalog.file.UnreadableException;
import onsite.catalog.yaml.Binder;
import onsite.catalog.yaml.Mistakes;
import onsite.exercise.Problem;
import onsite.exercise.Slug;

/// Reads the roadmap, coverage and company tag files. Each is optional, and one with any error is left out.
public final class GuideFiles {
    public static final String ROADMAP = "roadmap.yaml";
    public static final String COVERAGE = "guide-coverage.yaml";
    public static final String COMPANIES = "companies";
    public static final String TAGS = "tags.yaml";

    private GuideFiles() {}

    /// @param content the folder that holds `problems/`
    /// @param folders the names of all packages, broken ones included
    /// @param mistakes gives the error sink for a file, by its path in the content folder
    public static Guide read(
            Folder content,
            SortedMap<Slug, Problem> problems,
            Collection<String> folders,
            Function<String, Mistakes> mistakes) {
        var known = new KnownProblems(problems, folders);
        return new Guide(
                read(content, ROADMAP, mistakes, (t, m) -> RoadmapFile.read(t, known, m)),
                companies(content, mistakes, known),
                read(content, COVERAGE, mistakes, (t, m) -> new Binder(m).read(t, Coverage.class)));
    }

    private static List<CompanyTags> companies(
            Folder content, Function<String, Mistakes> mistakes, KnownProblems known) {
        if (!content.has(COMPANIES)) {
            return List.of();
        }
        Function<String, Mistakes> inside = name -> mistakes.apply(COMPANIES + "/" + name);
        try {
            return read(content.folder(COMPANIES), TAGS, inside, (t, m) -> CompanyTagsFile.read(t, known, m))
                    .orElse(List.of());
        } catch (UnreadableException e) {
            mistakes.apply(COMPANIES).at(e.line(), e.sentence());
            return List.of();
        }
    }

    private static <T> Optional<T> read(
            Folder folder,
            String name,
            Function<String, Mistakes> mistakes,
            BiFunction<String, Mistakes, Optional<T>> reader) {
        if (!folder.has(name)) {
            return Optional.empty();
        }
        try {
            return reader.apply(folder.read(name), mistakes.apply(name));
        } catch (UnreadableException e) {
            mistakes.apply(name).at(e.line(), e.sentence());
            return Optional.empty();
        }
    }
}
