package onsite.judge.mistakes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class KnownMistakeTest {
    @Test
    void aDescriptionEndsWithItsComment() {
        assertThat(KnownMistake.describe("import a\n\n# Wrong: skips the\n# last one.\nx = 1\n# More."))
                .contains("skips the last one");
        assertThat(KnownMistake.describe("  // Wrong: skips\r\n  // it.\r\nclass A {}"))
                .contains("skips it");
        assertThat(KnownMistake.describe("// Too slow: tries all pairs.")).isEmpty();
    }

    /// "Your code behaves like a solution that" needs a verb next.
    @Tag("long")
    @Test
    void everyWrongSubmissionCompletesTheHint() throws IOException {
        var sentence = Pattern.compile(
                "((\\w+ly|never|always|also|still|sometimes|just|first) )?([a-z-]+s|doesn't|isn't|can|can't|may)\\b.*");
        List<Path> wrong;
        try (Stream<Path> files = Files.walk(Path.of("../../content/problems"))) {
            wrong = files.filter(
                            file -> file.toString().matches(".*/submissions/(wrong_answer|run_time_error)/\\w+\\.\\w+"))
                    .toList();
        }
        var unusable = new ArrayList<String>();
        for (Path file : wrong) {
            String description = KnownMistake.describe(Files.readString(file)).orElse("");
            if (!sentence.matcher(description).matches()) {
                unusable.add(file + ": " + description);
            }
        }
        assertThat(wrong).isNotEmpty();
        assertThat(unusable).isEmpty();
    }
}
