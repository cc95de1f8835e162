package onsite.app.study.lists;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import onsite.app.TestContent;
import onsite.catalog.TeaserReader;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Exercises load without a question or a picture, but those that Onsite ships have them.
class TeasersTest {
    @ParameterizedTest
    @CsvSource({"problems, false", "threads, false", "objects, true", "designs, true", "labs, true"})
    void everyExerciseHasItsOwnQuestion(String kind, boolean pictured) throws IOException {
        List<Path> folders;
        try (Stream<Path> entries = Files.list(TestContent.ALL.resolve(kind))) {
            folders = entries.filter(Files::isDirectory).toList();
        }
        Set<String> questions = new HashSet<>();
        for (Path folder : folders) {
            TeaserReader read = TeaserReader.read(folder, folder);
            assertThat(read.diagnostics()).isEmpty();
            assertThat(read.teaser().question()).as("%s/question.txt", folder).endsWith("?");
            if (pictured) {
                assertThat(read.teaser().picture()).as("%s/picture.svg", folder).isNotEmpty();
            }
            questions.add(read.teaser().question());
        }
        assertThat(questions).isNotEmpty().hasSameSizeAs(folders);
    }
}
