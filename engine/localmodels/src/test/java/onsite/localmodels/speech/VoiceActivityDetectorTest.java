package onsite.localmodels.speech;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class VoiceActivityDetectorTest {
    private static List<TimeRange> voice(Sounds sounds) {
        return VoiceActivityDetector.stretches(Sounds.shorts(sounds.bytes()));
    }

    @Test
    void typingAFanAndAHumAreNoVoice() {
        assertThat(voice(new Sounds(20).typing(1, 15))).isEmpty();
        assertThat(voice(new Sounds(20).fanAndHum())).isEmpty();
        assertThat(voice(new Sounds(0))).isEmpty();
    }

    @Test
    void aRecordingMayBeginInTheMiddleOfAWord() {
        assertThat(voice(new Sounds(5).vowel(0, 2)))
                .singleElement()
                .satisfies(span -> assertThat(span.from()).isZero());
    }

    @Test
    void aVoiceIsFoundAmongThem() {
        assertThat(voice(new Sounds(20).fanAndHum().typing(1, 8).vowel(12, 2)))
                .singleElement()
                .satisfies(span -> {
                    assertThat(span.from()).isBetween(11_500L, 12_000L);
                    assertThat(span.to()).isBetween(14_000L, 14_500L);
                });
    }
}
