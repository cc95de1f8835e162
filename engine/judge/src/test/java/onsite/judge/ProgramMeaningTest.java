package onsite.judge;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Shortcuts in the harnesses and toolchains don't change what a program means.
@Tag("slow")
class ProgramMeaningTest {
    @ParameterizedTest
    @CsvSource({
        "diameter-of-binary-tree.AC.own-init-on-the-node, ACCEPTED, ''",
        "remove-duplicates-sorted.CE.returns-a-list, COMPILE_ERROR, fit this problem",
        "serialize-and-deserialize-binary-tree.WA.values-stay-strings, WRONG_ANSWER, the string \"8\""
    })
    void pythonGetsItsVerdictAndItsReason(String name, Verdict verdict, String words) throws IOException {
        String source = Files.readString(Path.of("src/test/resources/onsite/judge/regressions", name + ".py.txt"));

        Judgement judgement = Fixture.judged(name.split("\\.")[0], Language.PYTHON, source, new TestScope.Samples());

        assertThat(judgement.verdict()).isEqualTo(verdict);
        assertThat(message(judgement)).contains(words);
    }

    @Test
    @Tag("long")
    void goHasTheRestOfItsStandardLibrary() {
        Judgement judgement = go("import (\n\t\"encoding/csv\"\n)\nvar _ = csv.NewWriter(os.Stdout)");

        assertThat(judgement.verdict()).as(message(judgement)).isEqualTo(Verdict.ACCEPTED);
    }

    @Test
    void aPackageThatIsRefusedOnPurposeSaysSo() {
        assertThat(message(go("import \"net/http\"\nvar _ = http.Get"))).contains("net/http on purpose");
    }

    @Test
    void aMistakeThatQuotesAFullDiskIsStillAMistake() {
        assertThat(go("var n int = \"no space left on device\"").verdict()).isEqualTo(Verdict.COMPILE_ERROR);
    }

    private static Judgement go(String head) {
        String solution = """

                func twoSum(nums []int, target int) []int {
                    for i := range nums {
                        for j := range nums[:i] {
                            if nums[i]+nums[j] == target { return []int{j, i} }
                        }
                    }
                    return nil
                }
                """;
        return Fixture.judged("two-sum", Language.GO, head + solution, new TestScope.Samples());
    }

    private static String message(Judgement judgement) {
        return judgement.failure().map(Judgement.Failure::message).orElse("");
    }
}
