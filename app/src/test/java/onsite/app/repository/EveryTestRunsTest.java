package onsite.app.repository;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import javax.lang.model.element.Modifier;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The parts of `./check` divide tests by tag, and a test without a known tag is a fast one. So
/// apart from benchmarks, a class belongs to no part only if Surefire never finds it.
class EveryTestRunsTest {
    private static final String TEST = "\\w*Test|TestFactory|TestTemplate|OnBothDatabases";

    @Test
    void everyTestClassBelongsToAPart() throws IOException {
        assertThat(strays(Path.of("..").toRealPath()))
                .as("No part of ./check runs these classes. A test class has to be in a module of"
                        + " pom.xml, and either be named like its file, …Test.java, or be @Nested")
                .isEmpty();
    }

    @Test
    void classesThatSurefireWouldMissAreNamed(@TempDir Path root) throws IOException {
        Files.writeString(root.resolve("pom.xml"), "<module>listed</module>");
        Path listed = Files.createDirectories(root.resolve("listed/src/test/java"));
        Path unlisted = Files.createDirectories(root.resolve("unlisted/src/test/java"));
        Files.writeString(unlisted.resolve("ATest.java"), "class ATest { @Test void a() {} }");
        Files.writeString(listed.resolve("Checks.java"), "class Checks { @Test void a() {} }");
        Files.writeString(listed.resolve("BTest.java"), """
                class BTest {
                    @Test void a() {}
                    @Nested class Found { @Test void a() {} }
                    static class Hidden { @ParameterizedTest void a() {} }
                }
                """);

        assertThat(strays(root))
                .containsExactlyInAnyOrder(
                        "unlisted/src/test/java/ATest.java: ATest",
                        "listed/src/test/java/Checks.java: Checks",
                        "listed/src/test/java/BTest.java: Hidden");
    }

    private static List<String> strays(Path root) throws IOException {
        List<String> folders = Pattern.compile("<module>(.*)</module>")
                .matcher(Files.readString(root.resolve("pom.xml")))
                .results()
                .map(module -> module.group(1) + "/src/test/java")
                .toList();
        var compiler = ToolProvider.getSystemJavaCompiler();
        List<String> strays = new ArrayList<>();
        try (var files = compiler.getStandardFileManager(null, null, null)) {
            var sources = files.getJavaFileObjectsFromPaths(testSources(root));
            var task = (JavacTask) compiler.getTask(null, files, null, null, null, sources);
            for (CompilationUnitTree unit : task.parse()) {
                Path file = root.relativize(files.asPath(unit.getSourceFile()));
                boolean found = file.toString().endsWith("Test.java")
                        && folders.stream().anyMatch(file::startsWith);
                for (Tree tree : unit.getTypeDecls()) {
                    if (tree instanceof ClassTree type) {
                        boolean runs = found && file.endsWith(type.getSimpleName() + ".java");
                        collect(file, type, runs, strays);
                    }
                }
            }
        }
        return strays;
    }

    private static void collect(Path file, ClassTree type, boolean runs, List<String> strays) {
        boolean hasTests = false;
        for (Tree member : type.getMembers()) {
            if (member instanceof ClassTree inner) {
                collect(file, inner, runs && annotated(inner.getModifiers(), "Nested"), strays);
            } else if (member instanceof MethodTree method) {
                hasTests |= annotated(method.getModifiers(), TEST);
            }
        }
        if (hasTests && !runs && !type.getModifiers().getFlags().contains(Modifier.ABSTRACT)) {
            strays.add(file + ": " + type.getSimpleName());
        }
    }

    private static boolean annotated(ModifiersTree modifiers, String names) {
        return modifiers.getAnnotations().stream()
                .map(annotation -> annotation.getAnnotationType().toString())
                .anyMatch(name -> name.substring(name.lastIndexOf('.') + 1).matches(names));
    }

    private static List<Path> testSources(Path folder) throws IOException {
        List<Path> sources = new ArrayList<>();
        try (var children = Files.newDirectoryStream(folder)) {
            for (Path child : children) {
                if (child.toString().matches(".*/src/test/.*\\.java")) {
                    sources.add(child);
                } else if (Files.isDirectory(child)
                        && !child.getFileName().toString().matches("\\..*|target|content|main|resources|recorded")) {
                    sources.addAll(testSources(child));
                }
            }
        }
        return sources;
    }
}
