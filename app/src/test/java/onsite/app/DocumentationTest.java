package onsite.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// What the documentation and each `package-info.java` refer to exists.
class DocumentationTest {
    private static final Path ROOT = Path.of("..");
    private static final Pattern LINK = Pattern.compile("(?:\\]\\(|^\\[[^]]+]: )([^)#\\s]+)");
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
    void everyLinkLeadsToAFile() throws IOException {
        List<Path> documents = files.stream()
                .filter(file -> file.getFileName().toString().endsWith(".md"))
                .filter(file -> file.endsWith("README.md")
                        || file.startsWith(ROOT.resolve("docs"))
                        || ROOT.equals(file.getParent()))
                .toList();

        assertThat(documents).hasSizeGreaterThan(30);
        for (Path document : documents) {
            assertThat(found(LINK, document))
                    .as("links in %s", document)
                    .filteredOn(link -> !link.contains("://"))
                    .allSatisfy(
                            link -> assertThat(document.resolveSibling(link)).exists());
        }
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
                .contains("store", "web", "practice", "submissions", "desk");
    }

    private static List<String> found(Pattern pattern, Path document) throws IOException {
        return Files.readAllLines(document).stream()
                .flatMap(line -> pattern.matcher(line).results())
                .map((MatchResult match) -> match.group(1))
                .toList();
    }
}
