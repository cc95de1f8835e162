package onsite.app.platform.html;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class IconsTest {
    private static final Pattern USE = Pattern.compile("Icons\\.of\\(\"([\\w-]+)\"\\)");

    /// Lucide renames icons between versions.
    @Test
    void lucideHasEveryIconThatAPageNames() throws IOException {
        var names = new TreeSet<String>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                USE.matcher(Files.readString(file)).results().forEach(use -> names.add(use.group(1)));
            }
        }

        assertThat(names)
                .isNotEmpty()
                .allSatisfy(name -> assertThat(Icons.of(name).toString())
                        .containsOnlyOnce("<svg")
                        .contains("aria-hidden", "/></svg>")
                        .doesNotContain("\n", "<!--"));
    }
}
