package onsite.app.repository;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `scripts/licenses.sh`, which gives a package the licenses of its libraries.
@Tag("slow")
@Timeout(120)
class LicensesTest {
    @TempDir
    private Path folder;

    private String collect(Path jars) throws Exception {
        Process process = new ProcessBuilder("bash", "../scripts/licenses.sh", jars.toString(), folder + "/licenses")
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8) + "exit "
                + process.waitFor();
    }

    private void jar(String name, String entry) throws IOException {
        try (var zip = new ZipOutputStream(Files.newOutputStream(folder.resolve(name)))) {
            zip.putNextEntry(new ZipEntry(entry));
        }
    }

    @Test
    void everyLibraryOfTheBuildHasALicense() throws Exception {
        assertThat(collect(Path.of("target/onsite/lib"))).isEqualTo("exit 0");
    }

    @Test
    void neitherANoticeNorAClassCountsAsALicense() throws Exception {
        jar("licensed-2.jar", "META-INF/LICENSE.txt");
        jar("asm-2.jar", "A.class");
        jar("notices-2.jar", "ThirdPartyNotices.txt");
        jar("classes-1.jar", "License.class");

        assertThat(collect(folder))
                .contains("notices-2.jar contains no license", "classes-1.jar contains no license", "exit 1")
                .doesNotContain("licensed-2", "asm-2");
        assertThat(folder.resolve("licenses/licensed-2/META-INF/LICENSE.txt")).exists();
        assertThat(folder.resolve("licenses/asm-2/asm.txt")).content().contains("INRIA");
    }
}
