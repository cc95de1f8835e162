package onsite.debrief;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class GradingCheckTest {

    @Test
    void onlyTheRightAnswersPassInAnyOrder() {
        for (long seed = 0; seed < 50; seed++) {
            var check = new GradingCheck(seed);
            String right = Rounds.checkLine(check.request());

            assertThat(check.isPassedBy(right)).isTrue();
            assertThat(List.of(
                            right.replace("no", "yes"),
                            right.replace("yes", "no"),
                            right.replaceFirst("no", "yes"),
                            right.substring(0, right.lastIndexOf(',')),
                            right + ", no",
                            "Sure!",
                            check.request()))
                    .noneMatch(check::isPassedBy);
        }
    }

    @Test
    void theLineMayBeFormatted() {
        var check = new GradingCheck(1);
        String right = Rounds.checkLine(check.request());

        assertThat(List.of(
                        "**" + right + "**",
                        "`" + right + "`",
                        "_" + right + "_",
                        right.toUpperCase(Locale.ROOT),
                        "Here you go:\r\n```\r\n" + right + ".\r\n```"))
                .allMatch(check::isPassedBy);
    }

    @Test
    void theRequestHidesTheAnswersAndTheSeedShufflesIt() {
        assertThat(new GradingCheck(1).request())
                .doesNotContain("# yes", "# no", "fluent, but")
                .isEqualTo(new GradingCheck(1).request())
                .isNotEqualTo(new GradingCheck(2).request());
    }
}
