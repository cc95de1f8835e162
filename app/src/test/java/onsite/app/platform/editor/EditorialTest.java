package onsite.app.platform.editor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import onsite.app.TestContent;
import onsite.app.platform.drawing.DiagramSequence;
import onsite.app.platform.editor.Editorial.Block;
import onsite.app.platform.problemlists.ProblemList;
import onsite.catalog.ProblemCatalog;
import onsite.catalog.ProblemPackage;
import onsite.exercise.Problem;
import onsite.exercise.Slug;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
class EditorialTest {
    private static final ProblemCatalog CATALOG = TestContent.all().catalog();

    static Stream<Problem> problems() {
        return CATALOG.problems().values().stream();
    }

    @ParameterizedTest
    @MethodSource("problems")
    @Tag("long")
    void everyEditorialShowsAcceptedSolutionsInAllLanguages(Problem problem) {
        assertThat(solutions(problem).flatMap(each -> each.each().stream()))
                .as(problem.slug().text())
                .extracting(Editorial.Solution::language)
                .contains("java", "python", "go");
        assertThat(solutions(problem).filter(Block.Solutions::best).flatMap(each -> each.each().stream()))
                .as(problem.slug().text())
                .extracting(Editorial.Solution::language)
                .contains("cpp", "typescript", "javascript");
        assertThat(solutions(problem))
                .as(problem.slug().text())
                .allMatch(approach -> approach.first("python").language().equals("python"));
        assertThat(problem.editorial()).doesNotContain("```python", "```java", "```go");
    }

    @Test
    void blind75HasEveryApproachInEveryLanguage() {
        ProblemList blind = ProblemList.wellKnown(TestContent.all()).getFirst();
        List<Problem> problems = problems()
                .filter(each -> blind.problems().contains(each.slug()))
                .toList();

        assertThat(problems).hasSize(75);
        assertThat(problems)
                .allSatisfy(problem -> assertThat(solutions(problem))
                        .as(problem.slug().text())
                        .allSatisfy(approach -> assertThat(approach.each())
                                .extracting(Editorial.Solution::language)
                                .contains("java", "python", "go", "cpp", "typescript", "javascript")));
    }

    @Test
    void severalEditorialsHaveDrawings() {
        assertThat(problems().filter(EditorialTest::isDrawn)).hasSizeGreaterThanOrEqualTo(25);
    }

    @Test
    void preferredLanguageComesFirst() {
        Block.Solutions best = solutions(problem("two-sum")).toList().getLast();
        assertThat(best.first("go").source()).startsWith("package solution");
        assertThat(best.first("python").label()).isEqualTo("Python");
    }

    @Test
    void otherSolutionsAreNamedAfterTheirFiles() {
        assertThat(solutions(problem("reorder-list")).flatMap(each -> each.each().stream()))
                .extracting(Editorial.Solution::label)
                .contains("Java, from both ends");
    }

    @Test
    void drawingDescribesItself() {
        DiagramSequence drawing =
                DiagramSequence.of("array", "3 [5 8] | left 1, right 2 | 13").orElseThrow();
        assertThat(drawing.steps().getFirst().note()).isEqualTo("13");
        assertThat(drawing.steps().getFirst().picture().description())
                .isEqualTo("Array: 3, 5, 8. Marked: 5, 8. left is at index 1. right is at index 2");
        assertThat(description("tree", "4 7 2 . 5")).isEqualTo("Tree: 7 has right 5; 4 has left 7 and right 2");
        assertThat(description("graph", "a b\na>b:3")).isEqualTo("Graph: a to b, 3");
        assertThat(description("grid", ": x:\ny: 4")).isEqualTo("Grid: x:; y: 4");
    }

    @ParameterizedTest
    @CsvSource({
        "array, 3 [5, A bracket",
        "array, 3 5 | left 3, 'left 3'",
        "array, 3 5 | left, 'left'",
        "graph, a b a>c, a>c",
        "grid, | only a note, only a note"
    })
    void mistakesAreNamed(String kind, String text, String words) {
        String lines = text.replace(" a>", "\na>");
        assertThatThrownBy(() -> DiagramSequence.of(kind, lines))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(words);
    }

    @Test
    void readersSeeTheTextOfAWrongDrawing(@TempDir Path folder) throws Exception {
        Path original = TestContent.ALL.resolve("problems/two-sum");
        try (Stream<Path> files = Files.walk(original)) {
            for (Path file : files.skip(1).toList()) {
                Files.copy(file, folder.resolve(original.relativize(file)));
            }
        }
        Files.writeString(folder.resolve("editorial.md"), "Look: it takes O(n).\n\n```array\n3 [5\n```\n");
        Problem problem = ProblemPackage.read(folder).problem().orElseThrow();

        assertThatThrownBy(() -> Editorial.of(problem)).hasMessageContaining("A bracket");
        assertThat(Editorial.readable(problem).blocks())
                .singleElement()
                .extracting(block -> ((Block.Prose) block).html().text())
                .asString()
                .contains("Look:", "3 [5");
    }

    private static String description(String kind, String text) {
        List<DiagramSequence.Step> steps =
                DiagramSequence.of(kind, text).orElseThrow().steps();
        return steps.getFirst().picture().description();
    }

    private static boolean isDrawn(Problem problem) {
        return Editorial.of(problem).blocks().stream().anyMatch(Block.Drawn.class::isInstance);
    }

    private static Stream<Block.Solutions> solutions(Problem problem) {
        return Editorial.of(problem).blocks().stream()
                .filter(Block.Solutions.class::isInstance)
                .map(Block.Solutions.class::cast);
    }

    private static Problem problem(String slug) {
        return CATALOG.problem(new Slug(slug)).orElseThrow();
    }
}
