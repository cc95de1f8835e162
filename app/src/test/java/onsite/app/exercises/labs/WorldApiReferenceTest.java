package onsite.app.exercises.labs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import onsite.exercise.Language;
import onsite.labs.Lab;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorldApiReferenceTest {
    private static final Pattern NAME = Pattern.compile("`world\\.(?:disk\\(\\)\\.|[dD]isk\\.)?(\\w+)");

    @ParameterizedTest
    @CsvSource({
        "JAVA, World.java, ' %s\\('",
        "PYTHON, onsite_driver.py, '(def |self\\.)%s\\b'",
        "GO, onsite_driver.go, '(\\) |\\t)%s\\b'"
    })
    void everyCallExistsInTheLanguage(Language language, String file, String declaration) throws IOException {
        List<String> names = NAME.matcher(WorldApiReference.in(language, true))
                .results()
                .map(it -> it.group(1))
                .toList();
        try (InputStream in = Objects.requireNonNull(Lab.class.getResourceAsStream("program/" + file))) {
            String world = new String(in.readAllBytes(), StandardCharsets.UTF_8);

            assertThat(names)
                    .hasSizeGreaterThan(17)
                    .allSatisfy(name -> assertThat(world).containsPattern(declaration.replace("%s", name)));
        }
    }
}
