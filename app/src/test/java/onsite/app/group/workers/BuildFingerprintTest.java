package onsite.app.group.workers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildFingerprintTest {
    @TempDir
    Path folder;

    private String edition(String root, String file, String text) throws IOException {
        Path path = folder.resolve(root).resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
        return BuildFingerprint.of(folder.resolve(root)).text();
    }

    @Test
    void dependsOnNamesAndBytesButNotOnTheFolder() throws IOException {
        String first = edition("a", "two-sum/1.ans", "[0,1]");

        assertThat(edition("b", "two-sum/1.ans", "[0,1]")).isEqualTo(first);
        assertThat(edition("b", ".git/HEAD", "hidden")).isEqualTo(first);
        assertThat(edition("c", "two-sum/1.ans", "[1,0]")).isNotEqualTo(first);
        assertThat(edition("d", "two-sum/2.ans", "[0,1]")).isNotEqualTo(first);
    }

    @Test
    void includesTheProgram() {
        String[] parts = BuildFingerprint.of(folder).text().split("x", -1);

        assertThat(parts[0]).as("the digest of no files").isNotEqualTo(parts[1]);
    }
}
