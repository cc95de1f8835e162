package onsite.app.platform.drawing;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingValidatorTest {
    @ParameterizedTest
    @CsvSource({
        "MACHINES, 2k",
        "SERVERS, 8",
        "SHARDS, 8",
        "REPLICAS, 0",
        "HOT, 30%",
        "HEADROOM, 3x",
        "EVERY, 1h",
        "JOBS, 5M",
        "SERVICE, exponential 5ms",
        "QUEUE, 0",
        "HITS, 0.9",
        "ASSUMED_TIME, 2 ms",
        "ASSUMED_HITS, 95%"
    })
    void aFieldTakesItsValueOrNothingButNoWords(PartField field, String value) {
        SettingValidator.checkPart(field, value);
        SettingValidator.checkPart(field, "");
        assertThatThrownBy(() -> SettingValidator.checkPart(field, "lots"))
                .hasMessageStartingWith("“" + field.label() + "” needs a");
    }

    @Test
    void aNumberOutOfRangeGetsTheRange() {
        assertThatThrownBy(() -> SettingValidator.checkPart(PartField.REPLICAS, "99"))
                .hasMessageEndingWith("from 0 to 30.");
        assertThatThrownBy(() -> SettingValidator.checkCall("share", "200%")).hasMessageEndingWith("from 0% to 100%.");
    }
}
