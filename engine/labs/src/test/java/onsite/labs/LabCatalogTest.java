package onsite.labs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import onsite.catalog.Diagnostic;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LabCatalogTest {
    @TempDir
    private Path root;

    @Test
    @Tag("slow")
    void everyLabLoadsWithHintsAndFairStoriesThatSurviveJson() {
        assertThat(Fixture.LABS.diagnostics()).isEmpty();
        assertThat(Fixture.LABS.labs()).isNotEmpty();
        for (Lab lab : Fixture.LABS.labs().values()) {
            for (LabStage stage : lab.stages()) {
                String name = lab.slug() + " " + stage.number();
                assertThat(stage.hints()).as(name).hasSizeGreaterThan(1);
                assertThat(stage.known()).as(name).hasSameSizeAs(stage.broken()).allMatch(stage.rules()::isFair);
                for (int seed = 0; seed < 24; seed++) {
                    Story story = stage.rules().story(new StoryRandom(seed), 2 + seed % 12);
                    assertThat(Story.read(story.json())).as(name).isEqualTo(story);
                    assertThat(stage.rules().story(new StoryRandom(seed), 2 + seed % 12))
                            .as(name)
                            .isEqualTo(story);
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    stage-2/statement.md           | Now crash.    | the first line is what the interviewer says
                    stage-1/broken/sends-once.py   | pass          | the first line is a comment
                    stage-1/broken/sends-once.json | {"servers":0} | this isn't a story
                    stage-1/broken/notes.txt       | # Later.      | a broken version is in Java, Python or Go
                    stage-1/solution/measured.json | [1]           | these aren't measurements
                    """)
    void anAuthorsMistakeNamesItsFile(String file, String text, String sentence) throws IOException {
        Files.writeString(copy("like-counter").resolve(file), text);

        LabCatalog read = LabCatalog.read(root);

        assertThat(read.labs()).isEmpty();
        assertThat(read.diagnostics())
                .extracting(Diagnostic::file)
                .isEqualTo(List.of(Path.of("labs/like-counter", file)));
        assertThat(read.diagnostics().getFirst().message()).startsWith(sentence);
    }

    @Test
    void aLabWithoutChapterOrOrderComesLastInTheFirstChapter() throws IOException {
        Path yaml = copy("like-counter").resolve("lab.yaml");
        Files.writeString(yaml, Files.readString(yaml).replaceAll("(?m)^(chapter|order):.*\\n", ""));
        for (String lab : List.of("b-tree", "two-banks", "unique-ids")) {
            var _ = copy(lab);
        }

        assertThat(LabCatalog.read(root).inOrder())
                .extracting(it -> it.slug().text())
                .containsExactly("unique-ids", "two-banks", "like-counter", "b-tree");
    }

    private Path copy(String lab) throws IOException {
        Path from = Fixture.CONTENT.resolve("labs").resolve(lab);
        Path to = Files.createDirectories(root.resolve("labs")).resolve(lab);
        try (Stream<Path> files = Files.walk(from)) {
            for (Path each : files.toList()) {
                Files.copy(each, to.resolve(from.relativize(each)));
            }
        }
        return to;
    }
}
