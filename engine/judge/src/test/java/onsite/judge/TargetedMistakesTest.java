package onsite.judge;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Verdict;
import onsite.judge.tests.BrokenPackageException;
import onsite.judge.tests.TestCase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The tests that Onsite derives for every problem catch mistakes that the problem's own tests miss.
@Tag("slow")
class TargetedMistakesTest {
    @Test
    void aLegalCharacterCannotMeanUnset() throws IOException {
        Judgement judgement = EscapesTest.judged("isomorphic-strings", Language.PYTHON, "digit-zero-means-unset");

        assertThat(judgement.verdict()).isEqualTo(Verdict.WRONG_ANSWER);
        assertThat(judgement.failure().orElseThrow().test()).startsWith("unusual values");
    }

    @Test
    void theSecondHalfOfTheInputCannotBeSkipped() throws IOException {
        Judgement judgement = EscapesTest.judged("max-points-on-a-line", Language.PYTHON, "anchors-from-first-half");

        assertThat(judgement.verdict()).isEqualTo(Verdict.WRONG_ANSWER);
        assertThat(judgement.failure().orElseThrow().test()).startsWith("decided at the end");
    }

    @Test
    void pythonGetsNearlyEqualValuesAtTheFullKnownSize()
            throws IOException, InterruptedException, BrokenPackageException {
        List<TestCase> tests =
                Fixture.judge().components().tests().forVerdict(Fixture.problem("4sum"), Language.PYTHON);

        String nums = "[" + "0,".repeat(199) + "1]";
        assertThat(tests).extracting(TestCase::input).contains("[" + nums + ",0]", "[" + nums + ",100]");
    }
}
