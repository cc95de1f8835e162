package onsite.judge;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import onsite.catalog.ProblemPackage;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("long")
final class MistakeMatcherTest {
    @Test
    void aSentenceThatTwoWrongSubmissionsShareIsSaidOnce(@TempDir Path folder) throws Exception {
        String source = "class Solution:\n    def count_at_least(self, nums, bound):\n        return 0\n";
        Path pack = Fixture.copyOfCountAtLeast(folder);
        Files.writeString(pack.resolve("submissions/wrong_answer/zero.py"), "# Wrong: counts nothing.\n" + source);
        Problem problem = ProblemPackage.read(pack).problem().orElseThrow();
        Submission code = Submission.of(problem.slug(), Language.PYTHON, source);

        assertThat(Fixture.judge().mistakes().match(problem, code)).hasSize(2);
        assertThat(new ProblemGrader(problem, Fixture::judge).mistakes(code)).containsExactly("counts nothing");
    }
}
