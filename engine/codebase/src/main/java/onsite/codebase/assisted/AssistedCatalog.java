package onsite.codebase.assisted;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.catalog.Diagnostic;
import onsite.catalog.Diagnostics;
import onsite.catalog.file.UnreadableFileException;
import onsite.catalog.yaml.YamlBinder;
import onsite.codebase.ExerciseFolderReader;
import onsite.codebase.assisted.AssistedExercise.About;
import onsite.codebase.assisted.AssistedExercise.Code;
import onsite.exercise.Slug;

/// The assisted exercises loaded from a content folder.
///
/// @param all the valid ones, sorted by slug
public record AssistedCatalog(List<AssistedExercise> all, List<Diagnostic> diagnostics) {
    public static final String FOLDER = "assisted";

    private static final String ABOUT = "exercise.yaml";

    public AssistedCatalog {
        all = List.copyOf(all);
        diagnostics = List.copyOf(diagnostics);
    }

    public static AssistedCatalog read(Path content) {
        var diagnostics = new Diagnostics();
        List<AssistedExercise> all =
                ExerciseFolderReader.readAll(content, FOLDER, diagnostics, slug -> read(content, slug, diagnostics));
        return new AssistedCatalog(all, diagnostics.all());
    }

    /// Loads one exercise. Returns empty if it's missing or invalid.
    public static Optional<AssistedExercise> read(Path content, Slug slug, Diagnostics diagnostics) {
        var folder = new ExerciseFolderReader(content, Path.of(FOLDER, slug.text()), diagnostics);
        return folder.read(files -> parse(slug, files));
    }

    public Optional<AssistedExercise> find(Slug slug) {
        return all.stream().filter(each -> each.slug().equals(slug)).findFirst();
    }

    private static Optional<AssistedExercise> parse(Slug slug, ExerciseFolderReader files)
            throws UnreadableFileException {
        Optional<About> read = binder(files).range("minutes", 5, 90).read(files.text(ABOUT), About.class);
        if (read.isEmpty()) {
            return Optional.empty();
        }
        About about = read.get();
        Map<String, String> program = files.program("program", about.language()).files();
        Map<String, String> tests = files.program("tests", about.language()).files();
        Map<String, String> hidden = files.program("hidden", about.language()).files();
        for (AssistedExercise.Stage stage : about.stages()) {
            requireTests(files, "tests/", stage.tests(), tests);
            requireTests(files, "hidden/", stage.hidden(), hidden);
        }
        String readme = files.text("program/README.md");
        List<ProposedEdit> proposals = binder(files)
                .key("task", "for")
                .range("stage", 1, about.stages().size())
                .defaultValue("lines", List.of())
                .defaultValue("or", List.of())
                .defaultValue("replace", new Code(""))
                .readList(files.text("proposals.yaml"), ProposedEdit.class);
        return Optional.of(new AssistedExercise(slug, about, readme, program, tests, hidden, proposals));
    }

    private static YamlBinder binder(ExerciseFolderReader files) {
        return new YamlBinder(files::mistake).parser(Code.class, Code::new);
    }

    private static void requireTests(ExerciseFolderReader files, String folder, String name, Map<String, String> in) {
        if (TestConventions.tests(in.getOrDefault(name, "")).isEmpty()) {
            files.mistake(ABOUT, 0, folder + name + " is missing, or has no test: write one");
        }
    }
}
