package onsite.app.interview.mock;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import onsite.catalog.ProblemPackage;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import org.junit.jupiter.api.Test;

class BuggyStarterTest {
    private static String starter(String slug, Language language) {
        Problem problem = ProblemPackage.read(Path.of("../content/problems", slug))
                .problem()
                .orElseThrow();
        return BuggyStarter.of(problem, language).orElseThrow();
    }

    @Test
    void aCommentBelowTheImportsDoesNotGiveTheBugAway() {
        for (Language language : Language.CORE) {
            assertThat(starter("koko-eating-bananas", language))
                    .contains("piles")
                    .doesNotContain("Wrong");
        }
    }

    @Test
    void theCodeAlreadyHasTheRightApproach() {
        assertThat(starter("koko-eating-bananas", Language.PYTHON)).contains("while low");
    }
}
