package onsite.judge;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import onsite.catalog.ExampleSubmission;
import onsite.catalog.ProblemCatalog;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import org.junit.jupiter.api.Test;

/// One scan of a large array takes well under a millisecond, so ordinary tests accept it where a problem asks for a
/// binary search. With such an example, `content check` proves that they don't.
class LinearExamplesTest {
    private static final Set<Language> FAST = Set.of(Language.JAVA, Language.GO, Language.CPP);

    @Test
    void everyLogarithmicProblemHasALinearExampleThatFallsShort() {
        List<Problem> logarithmic = ProblemCatalog.read(Path.of("../../content")).problems().values().stream()
                .filter(LinearExamplesTest::isLogarithmic)
                .toList();

        assertThat(logarithmic).isNotEmpty();
        assertThat(logarithmic.stream()
                        .filter(problem -> !hasLinearExample(problem))
                        .map(Problem::slug))
                .as("problems that need a file such as submissions/follow_up/LinearScan.java, in Java, Go or C++")
                .isEmpty();
    }

    private static boolean isLogarithmic(Problem problem) {
        return problem.complexity().time() == ComplexityClass.LOGARITHMIC
                || problem.bound()
                        .filter(bound -> bound.time().startsWith("log"))
                        .isPresent()
                || problem.topics().contains("binary-search");
    }

    private static boolean hasLinearExample(Problem problem) {
        return ExampleSubmission.list(problem.directory()).stream()
                .filter(example -> !example.solvesEverything() && FAST.contains(example.language()))
                .map(example -> example.file().getFileName().toString())
                .anyMatch(name -> name.toLowerCase(Locale.ROOT).startsWith("linear"));
    }
}
