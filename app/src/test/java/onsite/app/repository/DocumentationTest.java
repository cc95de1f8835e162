package onsite.app.repository;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// What the documentation and each `package-info.java` refer to exists.
class DocumentationTest {
    private static final Path ROOT = Path.of("..");
    private static final Path MANUAL = ROOT.resolve("docs");
    private static final Pattern LINK = Pattern.compile("(?:\\]\\(|^\\[[^]]+]: )([^)\\s]+)");
    private static final Pattern TYPE = Pattern.compile("\\[(?:onsite\\.[a-z.]+\\.)?([A-Z]\\w+)[]#]");
    private static final Pattern FILE = Pattern.compile("`([\\w/.-]+\\.(?:java|jte|js|css|md))`");
    private static final Pattern MODULE = Pattern.compile("`((?:engine/)?[a-z]+)`");

    private static final List<Path> files = new ArrayList<>();

    @BeforeAll
    static void listFiles() throws IOException {
        Set<String> generated = Set.of("target", ".git");
        Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                return generated.contains(folder.getFileName().toString())
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                files.add(file);
                return FileVisitResult.CONTINUE;
            }
        });
    }

    @Test
    void everyLinkLeadsToAFileAndEveryAnchorToAHeading() throws IOException {
        List<Path> documents = files.stream()
                .filter(DocumentationTest::isMarkdown)
                .filter(file -> file.endsWith("README.md")
                        || file.startsWith(MANUAL)
                        || file.startsWith(ROOT.resolve("bench/results"))
                        || file.startsWith(ROOT.resolve("systems"))
                        || ROOT.equals(file.getParent()))
                .toList();

        List<String> broken = new ArrayList<>();
        for (Path document : documents) {
            for (String link : found(LINK, document)) {
                if (!link.contains("://") && !resolves(document, link)) {
                    broken.add(ROOT.relativize(document) + ": " + link);
                }
            }
        }

        assertThat(documents).hasSizeGreaterThan(30);
        assertThat(broken).isEmpty();
    }

    /// People search them for the place to change.
    @Test
    void packageDescriptionsNameOnlyWhatExists() throws IOException {
        Set<String> names =
                files.stream().map(file -> file.getFileName().toString()).collect(Collectors.toSet());
        List<Path> descriptions = files.stream()
                .filter(file -> file.endsWith("package-info.java"))
                .toList();

        assertThat(descriptions).hasSizeGreaterThan(80);
        for (Path description : descriptions) {
            assertThat(found(TYPE, description))
                    .as("classes in %s", description)
                    .allSatisfy(type -> assertThat(names).contains(type + ".java"));
            assertThat(found(FILE, description))
                    .as("files in %s", description)
                    .allSatisfy(file -> assertThat(names)
                            .contains(Path.of(file).getFileName().toString()));
        }
    }

    @Test
    void architectureListsEveryModuleOfTheEngineAndEverySharedPackage() throws IOException {
        List<String> listed = found(MODULE, ROOT.resolve("ARCHITECTURE.md"));

        assertThat(listed)
                .containsAll(files.stream()
                        .filter(file -> file.endsWith("pom.xml"))
                        .map(file -> ROOT.relativize(file.getParent()).toString())
                        .filter(module -> module.matches("engine/[a-z]+"))
                        .toList())
                .contains("store", "web", "practice", "submissions", "context");
    }

    private static boolean isMarkdown(Path file) {
        return file.getFileName().toString().endsWith(".md");
    }

    private static boolean resolves(Path document, String link) throws IOException {
        String[] parts = link.split("#", 2);
        Path target = parts[0].isEmpty() ? document : document.resolveSibling(parts[0]);
        if (parts.length == 1) {
            return Files.exists(target);
        }
        return Files.isRegularFile(target) && anchors(target).contains(parts[1]);
    }

    /// The anchors that GitHub gives a page's headings. A comment in a code block isn't a heading.
    private static List<String> anchors(Path document) throws IOException {
        return Files.readString(document)
                .replaceAll("(?ms)^```.*?^```", "")
                .lines()
                .filter(line -> line.matches("#+ .*"))
                .map(line -> line.replaceFirst("#+ ", "")
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\p{L}\\p{N} _-]", "")
                        .replace(' ', '-'))
                .toList();
    }

    private static List<String> found(Pattern pattern, Path document) throws IOException {
        return Files.readAllLines(document).stream()
                .flatMap(line -> pattern.matcher(line).results())
                .map((MatchResult match) -> match.group(1))
                .toList();
    }
}
