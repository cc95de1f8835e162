package onsite.codebase.assisted;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.catalog.Diagnostic;
import onsite.catalog.Diagnostics;
import onsite.catalog.file.Folder;
import onsite.catalog.file.UnreadableException;
import onsite.catalog.yaml.Binder;
import onsite.codebase.Codebase;
import onsite.codebase.assisted.Assisted.About;
import onsite.codebase.assisted.Assisted.Code;
import onsite.exercise.Slug;

/// The assisted exercises loaded from a content folder.
///
/// @param all the valid ones, sorted by slug
public record AssistedFiles(List<Assisted> all, List<Diagnostic> diagnostics) {
    public static final String FOLDER = "assisted";

    public AssistedFiles {
        all = List.copyOf(all);
        diagnostics = List.copyOf(diagnostics);
    }

    public static AssistedFiles read(Path content) {
        var all = new ArrayList<Assisted>();
        var diagnostics = new Diagnostics();
        try {
            if (Files.exists(content.resolve(FOLDER))) {
                Folder folder = Folder.open(content.resolve(FOLDER));
                folder.names().stream()
                        .filter(name -> folder.isFolder(name) && Slug.isSlug(name))
                        .forEach(name ->
                                read(content, new Slug(name), diagnostics).ifPresent(all::add));
            }
        } catch (UnreadableException e) {
            diagnostics.add(Path.of(FOLDER), e);
        }
        return new AssistedFiles(all, diagnostics.all());
    }

    /// Loads one exercise. Returns empty if it's missing or invalid.
    public static Optional<Assisted> read(Path content, Slug slug, Diagnostics diagnostics) {
        var reader = new Reader(Path.of(FOLDER, slug.text()), diagnostics);
        try {
            Folder folder = Folder.open(content.resolve(reader.shown));
            return reader.read(slug, folder).filter(_ -> reader.sound);
        } catch (UnreadableException e) {
            diagnostics.add(reader.shown.resolve(reader.file), e);
            return Optional.empty();
        }
    }

    public Optional<Assisted> find(Slug slug) {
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

        Optional<Assisted> read(Slug slug, Folder folder) throws UnreadableException {
            Optional<About> read = binder().range("minutes", 5, 90).read(text(folder, "exercise.yaml"), About.class);
            if (read.isEmpty()) {
                return Optional.empty();
            }
            About about = read.get();
            Map<String, String> program = files(folder, "program", about);
            Map<String, String> tests = files(folder, "tests", about);
            Map<String, String> hidden = files(folder, "hidden", about);
            file = "exercise.yaml";
            for (Assisted.Stage stage : about.stages()) {
                requireTests("tests/", stage.tests(), tests);
                requireTests("hidden/", stage.hidden(), hidden);
            }
            String readme = text(folder, "program/README.md");
            List<Proposal> proposals = binder().key("task", "for")
                    .range("stage", 1, about.stages().size())
                    .usual("lines", List.of())
                    .usual("or", List.of())
                    .usual("replace", new Code(""))
                    .readList(text(folder, "proposals.yaml"), Proposal.class);
            return Optional.of(new Assisted(slug, about, readme, program, tests, hidden, proposals));
        }

        private Binder binder() {
            return new Binder(this::mistake).form(Code.class, Code::new);
        }

        private void requireTests(String folder, String name, Map<String, String> files) {
            if (Dialect.tests(files.getOrDefault(name, "")).isEmpty()) {
                mistake(0, folder + name + " is missing, or has no test: write one");
            }
        }

        private Map<String, String> files(Folder folder, String name, About about) throws UnreadableException {
            file = name;
            return Codebase.read(about.language(), folder.folder(name)).files();
        }

        private String text(Folder folder, String name) throws UnreadableException {
            file = name;
            return folder.read(name);
        }

        private void mistake(int line, String sentence) {
            sound = false;
            diagnostics.add(shown.resolve(file), line, sentence);
        }
    }
}
