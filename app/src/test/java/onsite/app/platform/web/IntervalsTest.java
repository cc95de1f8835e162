package onsite.app.platform.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import onsite.app.platform.text.DurationFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IntervalsTest {
    @ParameterizedTest
    @CsvSource({
        "PT0S, now",
        "PT20S, 1 min",
        "PT9M59S, 10 min",
        "PT59M59S, 1 h",
        "PT23H59M59S, 1 day",
        "PT47H59M58S, 2 days",
        "PT48H, 2 days"
    })
    void aWaitThatJustBeganKeepsItsLength(Duration wait, String words) {
        assertThat(DurationFormat.words(wait)).isEqualTo(words);
    }
}
