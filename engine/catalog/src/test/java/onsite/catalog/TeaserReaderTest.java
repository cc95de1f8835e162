package onsite.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import onsite.exercise.ExerciseTeaser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TeaserReaderTest {
    @TempDir
    private Path dir;

    private TeaserReader read(String name, String text) throws IOException {
        Files.writeString(dir.resolve(name), text);
        return TeaserReader.read(dir, Path.of("chess"));
    }

    @Test
    void anExerciseNeedsNeitherAQuestionNorAPicture() {
        TeaserReader read = TeaserReader.read(dir, Path.of("chess"));

        assertThat(read.teaser()).isEqualTo(ExerciseTeaser.NONE);
        assertThat(read.diagnostics()).isEmpty();
    }

    @Test
    void aQuestionHasAtMostSixtyCharacters() throws IOException {
        String longest = "é".repeat(59) + "?";
        assertThat(read("question.txt", longest + "\n").teaser().question()).isEqualTo(longest);

        TeaserReader read = read("question.txt", "a" + longest);
        assertThat(read.teaser()).isEqualTo(ExerciseTeaser.NONE);
        assertThat(read.diagnostics())
                .extracting(Diagnostic::toString)
                .containsExactly("chess/question.txt:1: the question has 61 characters: shorten it to 60");
    }

    @Test
    void aQuestionIsOneLine() throws IOException {
        assertThat(read("question.txt", "Why?\nHow?").diagnostics()).hasSize(1);
    }

    @Test
    void aPictureIsItsShapes() throws IOException {
        String shapes = "<circle class=\"full\" cx=\"8\" cy=\"8\" r=\"4\"/>";
        TeaserReader read = read("picture.svg", "<svg viewBox=\"0 0 160 80\">" + shapes + "</svg>");

        assertThat(read.teaser().picture()).isEqualTo(shapes);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<svg viewBox=\"0 0 24 24\"><path d=\"M0 0h8\"/></svg>",
                "<svg viewBox=\"0 0 160 80\"><script>go()</script></svg>",
                "<svg viewBox=\"0 0 160 80\"><path d=\"M0 0h8\" onclick=\"go()\"/></svg>"
            })
    void anythingButPlainShapesOnTheCanvasIsAMistake(String svg) throws IOException {
        TeaserReader read = read("picture.svg", svg);

        assertThat(read.teaser()).isEqualTo(ExerciseTeaser.NONE);
        assertThat(read.diagnostics()).hasSize(1);
    }
}
