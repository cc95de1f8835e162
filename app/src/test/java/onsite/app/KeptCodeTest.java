package onsite.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.NavigableSet;
import java.util.TreeSet;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Code that people wrote for older versions still compiles and runs: submissions, the tests of
/// their own problems, and the acts of their object designs.
class KeptCodeTest {
    private static final Path KATAS = Path.of("../engine/explorer/src/main/resources/onsite/explorer");
    private static final Path ACTS = Path.of("../engine/objects/src/main/resources/onsite/objects/play/Acts.java");

    @ParameterizedTest(name = "format {0}")
    @ValueSource(ints = {40, 200})
    void testsOfProblemsCanUseTheSameNames(int format) throws Exception {
        NavigableSet<String> now = new TreeSet<>();
        NavigableSet<String> before = names(format, "tests.txt");
        for (String name : before) {
            now.addAll(CodeNames.ofClass(Class.forName(name.split(" ")[0])));
        }
        assertKept(before, now);
    }

    @Test
    void actsOfObjectDesignsCanUseTheSameNames(@TempDir Path temp) throws Exception {
        int failed = ToolProvider.getSystemJavaCompiler().run(null, null, null, "-d", temp.toString(), ACTS.toString());
        assertThat(failed).isZero();
        try (var loader = new URLClassLoader(new URL[] {temp.toUri().toURL()})) {
            assertKept(names(200, "objects.txt"), CodeNames.ofClass(loader.loadClass("onsite.play.Acts")));
        }
    }

    @ParameterizedTest
    @CsvSource({"StandIns", "StaticStandIns", "FutureStandIns"})
    void katasInJavaCanCallTheSameMethods(String type) throws Exception {
        String folder = "onsite.explorer.inside.";
        NavigableSet<String> now = new TreeSet<>();
        for (String name : CodeNames.ofClass(Class.forName(folder + type))) {
            now.add(name.replace(folder, ""));
        }
        NavigableSet<String> before = names(200, "katas-java.txt");
        before.removeIf(name -> !name.startsWith(type + " "));

        assertKept(before, now);
    }

    @Test
    @Tag("slow")
    void katasInPythonCanUseTheSameNames() throws Exception {
        assertKept(names(200, "katas-python.txt"), CodeNames.ofPython(KATAS.resolve("python")));
    }

    @Test
    void katasInGoCanUseTheSameNames() throws Exception {
        assertKept(names(200, "katas-go.txt"), CodeNames.ofGo(KATAS.resolve("go")));
    }

    private static void assertKept(NavigableSet<String> before, NavigableSet<String> now) {
        assertThat(before).isNotEmpty();
        before.removeAll(now);
        assertThat(before).as("names that are missing now").isEmpty();
    }

    private static NavigableSet<String> names(int format, String file) throws IOException {
        return new TreeSet<>(
                Files.readAllLines(new RecordedVersion(format).file("code").resolve(file)));
    }
}
