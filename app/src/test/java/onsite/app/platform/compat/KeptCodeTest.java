package onsite.app.platform.compat;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import onsite.app.CodeNames;
import onsite.app.RecordedVersion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Code that people wrote for older versions still compiles and runs: submissions, the tests of
/// their own problems and assisted rounds, and the acts of their object designs.
class KeptCodeTest {
    @TempDir
    private Path temp;

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "tests, 40 200 223 226 227",
        "objects, 200 223 226 227",
        "objects-go, 223 226 227",
        "katas-java, 200 223 226 227",
        "katas-go, 200 223 226 227",
        "labs-java, 223 226 227",
        "labs-go, 223 226 227",
        "assisted-java, 223 226 227",
        "assisted-go, 223 226 227",
        "integration-java, 226 227",
        "given-java, 227",
        "given-go, 227"
    })
    void javaAndGoCanUseTheSameNames(String list, String formats) throws Exception {
        assertKept(list, formats);
    }

    @Tag("slow")
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "objects-python, 223 226 227",
        "katas-python, 200 223 226 227",
        "labs-python, 223 226 227",
        "assisted-python, 223 226 227",
        "given-python, 227"
    })
    void pythonCanUseTheSameNames(String list, String formats) throws Exception {
        assertKept(list, formats);
    }

    private void assertKept(String list, String formats) throws Exception {
        NavigableSet<String> now = CodeNames.of(list, Path.of("../engine"), temp);
        for (String format : List.of(formats.split(" "))) {
            Path file = new RecordedVersion(Integer.parseInt(format)).file("code/" + list + ".txt");
            var before = new TreeSet<>(Files.readAllLines(file));
            assertThat(before).isNotEmpty();
            before.removeAll(now);
            assertThat(before)
                    .as("names of format %s that are missing now", format)
                    .isEmpty();
        }
    }
}
