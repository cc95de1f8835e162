package onsite.judge;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import onsite.catalog.ProblemPackage;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.judge.verify.EditorialCodeCheck;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Adds files to a small package, and runs them in the real sandbox.
@Tag("slow")
@Tag("long")
final class EditorialCodeCheckTest {
    private static final String PYTHON = """
            class Solution:
                def count_at_least(self, nums, bound):
                    return sum(num >= bound for num in nums)
            """;
    private static final String TYPESCRIPT = """
            function countAtLeast(nums: number[], bound: number): number {
              return nums.filter((num) => num >= bound).length;
            }
            """;

    private Path pack;

    @BeforeEach
    void copyThePackage(@TempDir Path folder) throws Exception {
        pack = Fixture.copyOfCountAtLeast(folder);
    }

    private List<String> faultsWith(String file, String source) throws Exception {
        Files.writeString(pack.resolve("submissions/accepted").resolve(file), source);
        return new EditorialCodeCheck(Fixture.judge())
                .faults(ProblemPackage.read(pack).problem().orElseThrow());
    }

    @Test
    void aWrongBruteForceInPythonIsAFault() throws Exception {
        assertThat(faultsWith("brute_force.py", PYTHON)).isEmpty();
        assertThat(faultsWith("brute_force.py", PYTHON.replace(">=", "<")))
                .singleElement()
                .asString()
                .startsWith("brute_force.py fails on");
    }

    @Test
    void anApproachHasToBeRightAndLeavesTheVersionAlone() throws Exception {
        String version = ProblemPackage.read(pack).problem().orElseThrow().version();
        Files.writeString(pack.resolve("editorial.md"), "One loop.\n\n```solutions\napproaches/count.py\n```\n");
        Path file = Files.createDirectory(pack.resolve("approaches")).resolve("count.py");
        var check = new EditorialCodeCheck(Fixture.judge());

        Files.writeString(file, PYTHON);
        Problem problem = ProblemPackage.read(pack).problem().orElseThrow();
        assertThat(problem.version()).isEqualTo(version);
        assertThat(check.faults(problem)).isEmpty();

        Files.writeString(file, PYTHON.replace(">=", "<"));
        assertThat(check.faults(problem)).singleElement().asString().startsWith("approaches/count.py fails on");
    }

    @Test
    void anApproachInJavaScriptIsDerivedAndJudged() throws Exception {
        Fixture.assumeInstalled(Language.JAVASCRIPT);
        Files.writeString(pack.resolve("editorial.md"), "One loop.\n\n```solutions\napproaches/count.js\n```\n");
        Path file = Files.createDirectory(pack.resolve("approaches")).resolve("count.ts");
        Problem problem = ProblemPackage.read(pack).problem().orElseThrow();
        var check = new EditorialCodeCheck(Fixture.judge());

        Files.writeString(file, TYPESCRIPT);
        assertThat(check.faults(problem)).isEmpty();

        Files.writeString(file, TYPESCRIPT.replace(">=", "<"));
        assertThat(check.faults(problem)).singleElement().asString().startsWith("approaches/count.js fails on");
    }

    @Test
    void typeScriptWhoseTypesCannotBeErasedIsAFault() throws Exception {
        Fixture.assumeInstalled(Language.JAVASCRIPT);
        Files.writeString(pack.resolve("editorial.md"), "One loop.\n\n```solutions\nsolution.js\nsolution.ts\n```\n");
        assertThat(faultsWith("solution.ts", TYPESCRIPT)).isEmpty();
        assertThat(faultsWith("solution.ts", "enum Side { Low, High }\n" + TYPESCRIPT))
                .singleElement()
                .asString()
                .startsWith("solution.js, which is derived from the TypeScript, earned");
    }
}
