package onsite.app.upgrades;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeSet;
import onsite.app.CodeNames;
import onsite.app.RecordedVersion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Code that people wrote for the last release still compiles and runs: submissions, the tests of
/// their own problems and assisted rounds, and the acts of their object designs.
@Tag("slow")
class KeptCodeTest {
    @TempDir
    private Path temp;

    @ParameterizedTest(name = "{0}")
    @ValueSource(
            strings = {
                "tests",
                "objects",
                "objects-go",
                "katas-java",
                "katas-go",
                "labs-java",
                "labs-go",
                "assisted-java",
                "assisted-go",
                "integration-java",
                "given-java",
                "given-go"
            })
    void javaAndGoCanUseTheSameNames(String list) throws Exception {
        assertKept(list);
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"objects-python", "katas-python", "labs-python", "assisted-python", "given-python"})
    void pythonCanUseTheSameNames(String list) throws Exception {
        assertKept(list);
    }

    private void assertKept(String list) throws Exception {
        var before = new TreeSet<>(Files.readAllLines(RecordedVersion.LAST.file("code/" + list + ".txt")));
        assertThat(before).isNotEmpty();
        before.removeAll(CodeNames.of(list, Path.of("../engine"), temp));
        assertThat(before).as("names that are missing now").isEmpty();
    }
}
