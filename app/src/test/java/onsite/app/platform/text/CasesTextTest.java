package onsite.app.platform.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.exercise.Judgement.CaseResult;
import onsite.exercise.Verdict;
import org.junit.jupiter.api.Test;

class CasesTextTest {
    private static CaseResult took(long micros) {
        Optional<String> none = Optional.empty();
        return new CaseResult("only here", Verdict.ACCEPTED, micros, none, none, none, "", "");
    }

    @Test
    void aVerdictAndItsExplanationShareOneText() {
        List<CaseResult> announced = List.of(took(1), took(2));
        String text = JudgementJson.casesText(announced);

        assertThat(JudgementJson.casesText(new ArrayList<>(announced))).isSameAs(text);
        assertThat(JudgementJson.casesText(List.of(took(1), took(3)))).isNotEqualTo(text);
        assertThat(JudgementJson.casesText(announced)).isSameAs(text);
    }
}
