package onsite.app.study.lessons;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.report.Report;
import onsite.app.platform.report.VerdictBadge;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JudgeRunTest {
    @ParameterizedTest
    @CsvSource({
        "prices budget, prices = [3];budget = 6",
        "prices target, prices = [3];target = 6",
        "target nums, nums = [3];target = 6",
        "target prices, nums = [3];target = 6",
        "prices, nums = [3];target = 6"
    })
    void noValueGetsAnotherParametersName(String names, String shown) {
        assertThat(JudgeRun.withNames("nums = [3]\ntarget = 6", List.of(names.split(" "))))
                .isEqualTo(shown.replace(';', '\n'));
    }

    @ParameterizedTest
    @CsvSource({
        "wrong-answer, WRONG_ANSWER, true",
        "accepted, WRONG_ANSWER, false",
        "accepted, JUDGE_ERROR, false",
        "accepted, TIME_LIMIT_EXCEEDED, false",
        "time-limit-exceeded, TIME_LIMIT_EXCEEDED, true"
    })
    void onlyTheResultThatTheLessonPredictsIsKept(String predicted, Verdict verdict, boolean isKept) {
        var code = Submission.of(new Slug("two-sum"), Language.PYTHON, "pass");
        var expected = new LinkedHashMap<>(Map.of("verdict", predicted));
        var claim = new JudgeClaim(
                1,
                Optional.empty(),
                Path.of(""),
                List.of(code),
                new TestScope.All(),
                Optional.empty(),
                List.of(),
                expected,
                List.of());
        var judgement = Judgement.of(
                code, verdict, 0, 1, Optional.empty(), List.of(), List.of(), Judgement.Timings.NONE, "none");
        Report report = Report.of(judgement, VerdictBadge.of(judgement), "", List.of());

        var result = (ClaimResult.Judged)
                new JudgeRun(claim, judgement, Optional.empty(), Optional.empty(), report).result();

        assertThat(result.isFinal()).isEqualTo(isKept);
    }
}
