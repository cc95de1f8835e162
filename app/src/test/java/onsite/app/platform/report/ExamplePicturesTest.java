package onsite.app.platform.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import onsite.catalog.ProblemPackage;
import onsite.exercise.Problem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExamplePicturesTest {
    private static Problem problem(String slug) {
        return ProblemPackage.read(Path.of("../content/problems", slug))
                .problem()
                .orElseThrow();
    }

    private static String reversed(String input, String actual) {
        return ExamplePictures.ofResult(problem("reverse-list"), input, Optional.of("[2,1]"), Optional.of(actual));
    }

    @Test
    void aResultHasTheInputAndBothAnswers() {
        assertThat(reversed("[[1,2]]", "[2]"))
                .containsSubsequence("head", "[1,2]", "Expected", "[2,1]", "Yours", "[2]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[1,2…", "[1] more", "true", "{\"values\":[1],\"cycle\":7}"})
    void aMalformedAnswerIsLeftOut(String actual) {
        assertThat(reversed("[[1,2]]", actual)).contains("Expected").doesNotContain("Yours");
    }

    @Test
    void aLargeOrTruncatedInputIsNotSent() {
        assertThat(reversed("[[" + "1,".repeat(2_000) + "1]]", "[]")).isEmpty();
        assertThat(reversed("[[1,2", "[]")).isEmpty();
    }

    @Test
    void pointsAreNotTakenForIntervalsOrAGrid() {
        assertThat(ExamplePictures.ofInput(problem("convex-hull"), "[[[0,1],[2,3]]]"))
                .isEmpty();
    }

    @Test
    void aClassShowsTheArgumentsOfItsConstructor() {
        assertThat(ExamplePictures.ofInput(problem("binary-search-tree-iterator"), "[[[8,2]],[\"next\"]]"))
                .contains("\"value\":[8,2]");
    }

    @Test
    void nodesOfATreeAreMarkedInIt() {
        assertThat(ExamplePictures.ofInput(problem("lowest-common-ancestor-of-a-binary-tree"), "[[1,2,3],[2],[3]]"))
                .containsOnlyOnce("shape")
                .contains("\"marks\":\"p q\"");
    }
}
