package onsite.codebase.assisted;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.catalog.Diagnostic;
import onsite.catalog.Diagnostics;
import onsite.catalog.file.UnreadableFileException;
import onsite.catalog.file.UntrustedFolder;
import onsite.catalog.yaml.YamlBinder;
import onsite.codebase.Codebase;
import onsite.codebase.assisted.AssistedExercise.About;
import onsite.codebase.assisted.AssistedExercise.Code;
import onsite.exercise.Slug;

/// The assisted exercises loaded from a content folder.
///
/// @param all the valid ones, sorted by slug
public record AssistedCatalog(List<AssistedExercise> all, List<Diagnostic> diagnostics) {
    public static final String FOLDER = "assisted";

    public AssistedCatalog {
        all = List.copyOf(all);
        diagnostics = List.copyOf(diagnostics);
    }

    public static AssistedCatalog read(Path content) {
        var all = new ArrayList<AssistedExercise>();
        var diagnostics = new Diagnostics();
        try {
            if (Files.exists(content.resolve(FOLDER))) {
                UntrustedFolder folder = UntrustedFolder.open(content.resolve(FOLDER));
                folder.names().stream()
                        .filter(name -> folder.isFolder(name) && Slug.isSlug(name))
                        .forEach(name ->
                                read(content, new Slug(name), diagnostics).ifPresent(all::add));
            }
        } catch (UnreadableFileException e) {
            diagnostics.add(Path.of(FOLDER), e);
        }
        return new AssistedCatalog(all, diagnostics.all());
    }

    /// Loads one exercise. Returns empty if it's missing or invalid.
    public static Optional<AssistedExercise> read(Path content, Slug slug, Diagnostics diagnostics) {
        var reader = new Reader(Path.of(FOLDER, slug.text()), diagnostics);
        try {
            UntrustedFolder folder = UntrustedFolder.open(content.resolve(reader.shown));
            return reader.read(slug, folder).filter(_ -> reader.sound);
        } catch (UnreadableFileException e) {
            diagnostics.add(reader.shown.resolve(reader.file), e);
            return Optional.empty();
        }
    }

    public Optional<AssistedExercise> find(Slug slug) {
        return all.stream().filter(each -> each.slug().equals(slug)).findFirst();
    }

    private static final class Reader {
        private final Path shown;
        private final Diagnostics diagnostics;

        /// The file opened last; errors are reported against it.
        private String file = "";

        private boolean sound = true;

        Reader(Path shown, Diagnostics diagnostics) {
            this.shown = shown;
            this.diagnostics = diagnostics;
        }

        Optional<AssistedExercise> read(Slug slug, UntrustedFolder folder) throws UnreadableFileException {
            Optional<About> read = binder().range("minutes", 5, 90).read(text(folder, "exercise.yaml"), About.class);
            if (read.isEmpty()) {
                return Optional.empty();
            }
            About about = read.get();
            Map<String, String> program = files(folder, "program", about);
            Map<String, String> tests = files(folder, "tests", about);
            Map<String, String> hidden = files(folder, "hidden", about);
            file = "exercise.yaml";
            for (AssistedExercise.Stage stage : about.stages()) {
                requireTests("tests/", stage.tests(), tests);
                requireTests("hidden/", stage.hidden(), hidden);
            }
            String readme = text(folder, "program/README.md");
            List<Proposal> proposals = binder().key("task", "for")
                    .range("stage", 1, about.stages().size())
                    .defaultValue("lines", List.of())
                    .defaultValue("or", List.of())
                    .defaultValue("replace", new Code(""))
                    .readList(text(folder, "proposals.yaml"), Proposal.class);
            return Optional.of(new AssistedExercise(slug, about, readme, program, tests, hidden, proposals));
        }

        private YamlBinder binder() {
            return new YamlBinder(this::mistake).parser(Code.class, Code::new);
        }

        private void requireTests(String folder, String name, Map<String, String> files) {
            if (TestConventions.tests(files.getOrDefault(name, "")).isEmpty()) {
                mistake(0, folder + name + " is missing, or has no test: write one");
            }
        }

        private Map<String, String> files(UntrustedFolder folder, String name, About about)
                throws UnreadableFileException {
            file = name;
            return Codebase.read(about.language(), folder.folder(name)).files();
        }

        private String text(UntrustedFolder folder, String name) throws UnreadableFileException {
            file = name;
            return folder.read(name);
        }

        private void mistake(int line, String sentence) {
            sound = false;
            diagnostics.add(shown.resolve(file), line, sentence);
        }
    }
}
