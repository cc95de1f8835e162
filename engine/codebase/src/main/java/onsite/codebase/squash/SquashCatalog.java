package onsite.codebase.squash;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import onsite.catalog.Diagnostic;
import onsite.catalog.Diagnostics;
import onsite.catalog.file.UnreadableFileException;
import onsite.catalog.file.UntrustedFolder;
import onsite.catalog.yaml.YamlBinder;
import onsite.codebase.Codebase;
import onsite.codebase.LinePatch;
import onsite.codebase.StdioTestCase;
import onsite.exercise.Slug;

/// The bug squashes loaded from a content folder.
///
/// @param all the valid ones, sorted by slug
public record SquashCatalog(List<BugSquash> all, List<Diagnostic> diagnostics) {
    public static final String FOLDER = "squash";
    private static final String REPAIRS = "repairs.txt";
    private static final Pattern REPAIR = Pattern.compile("(?m)^=== *(?:(right|wrong): )?(.*)$");

    public SquashCatalog {
        all = List.copyOf(all);
        diagnostics = List.copyOf(diagnostics);
    }

    public static SquashCatalog read(Path content) {
        var all = new ArrayList<BugSquash>();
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
        return new SquashCatalog(all, diagnostics.all());
    }

    /// Loads one exercise. Returns empty if it's missing or invalid.
    public static Optional<BugSquash> read(Path content, Slug slug, Diagnostics diagnostics) {
        var reader = new Reader(Path.of(FOLDER, slug.text()), diagnostics);
        try {
            UntrustedFolder folder = UntrustedFolder.open(content.resolve(reader.shown));
            return reader.read(slug, folder).filter(_ -> reader.sound);
        } catch (UnreadableFileException e) {
            diagnostics.add(reader.shown.resolve(reader.file), e);
            return Optional.empty();
        }
    }

    public Optional<BugSquash> find(Slug slug) {
        return all.stream().filter(squash -> squash.slug().equals(slug)).findFirst();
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

        Optional<BugSquash> read(Slug slug, UntrustedFolder folder) throws UnreadableFileException {
            Optional<BugSquash.About> about = new YamlBinder(this::mistake)
                    .range("minutes", 5, 90)
                    .read(text(folder, "squash.yaml"), BugSquash.About.class);
            if (about.isEmpty()) {
                return Optional.empty();
            }
            file = "program";
            Codebase program = Codebase.read(about.get().language(), folder.folder(file));
            String readme = text(folder, "program/README.md");
            String examples = text(folder, "example.txt");
            tests(examples);
            var hidden = new ArrayList<>(tests(text(folder, "hidden.txt")));
            hidden.addAll(tests(text(folder, "generated.txt")));
            return Optional.of(new BugSquash(
                    slug,
                    about.get(),
                    text(folder, "report.md"),
                    readme,
                    program,
                    examples,
                    hidden,
                    repairs(text(folder, REPAIRS), program),
                    text(folder, "solution.md")));
        }

        private String text(UntrustedFolder folder, String name) throws UnreadableFileException {
            file = name;
            return folder.read(name);
        }

        private void mistake(int line, String sentence) {
            sound = false;
            diagnostics.add(shown.resolve(file), line, sentence);
        }

        private List<StdioTestCase> tests(String text) {
            List<StdioTestCase> tests = StdioTestCase.parse(text);
            if (tests.isEmpty()) {
                mistake(0, "there is no test: start one with === NAME");
            }
            for (StdioTestCase test : tests) {
                if (test.expected().isEmpty()) {
                    mistake(
                            line(text, Math.max(0, text.indexOf("=== " + test.name()))),
                            "'" + test.name() + "' has no output: add it below --- expected");
                }
            }
            return tests;
        }

        private List<BugSquash.Repair> repairs(String text, Codebase program) {
            List<MatchResult> heads = REPAIR.matcher(text).results().toList();
            var repairs = new ArrayList<BugSquash.Repair>();
            for (int i = 0; i < heads.size(); i++) {
                MatchResult head = heads.get(i);
                int end = i + 1 < heads.size() ? heads.get(i + 1).start() : text.length();
                if (head.group(1) == null) {
                    mistake(line(text, head.start()), "write === right: … or === wrong: …");
                    continue;
                }
                try {
                    Codebase changed = program.with(LinePatch.parse(text.substring(head.end(), end)));
                    repairs.add(new BugSquash.Repair(head.group(1).equals("right"), head.group(2), changed));
                } catch (IllegalArgumentException e) {
                    mistake(line(text, head.start()), String.valueOf(e.getMessage()));
                }
            }
            return repairs;
        }

        private static int line(String text, int index) {
            return 1
                    + (int) text.substring(0, index)
                            .chars()
                            .filter(c -> c == '\n')
                            .count();
        }
    }
}
