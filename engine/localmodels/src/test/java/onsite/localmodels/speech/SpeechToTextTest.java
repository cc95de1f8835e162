package onsite.localmodels.speech;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import onsite.localmodels.TestModels;
import onsite.localmodels.models.PretrainedModel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The real Whisper, in its own process.
@Tag("slow")
class SpeechToTextTest {
    @TempDir
    private Path folder;

    @Tag("long")
    @Test
    void sentencesKeepTheirTimesAndNoiseGetsNoWords() throws Exception {
        byte[] room = new Sounds(60)
                .fanAndHum()
                .saying(2, "I would use dynamic programming for this problem.")
                .typing(8, 40)
                .saying(50, "The second example returns the wrong answer.")
                .bytes();
        List<Integer> progress = new ArrayList<>();
        try (var recording = new AudioBuffer(folder)) {
            recording.add(0, room);
            SpeechTranscript speech = new SpeechToText(
                            TestModels.models().find(PretrainedModel.HEARING).orElseThrow())
                    .transcribe(recording, progress::add);

            assertThat(speech.sentences()).hasSize(2);
            assertThat(speech.sentences().getFirst().text()).contains("dynamic programming");
            assertThat(speech.sentences().getFirst().time().from()).isBetween(1_000L, 3_000L);
            assertThat(speech.sentences().getLast().text()).contains("second example");
            assertThat(speech.sentences().getLast().time().from()).isBetween(49_000L, 51_000L);
            assertThat(progress).isSorted().endsWith(100);
        }
    }

    @Test
    void aRecordingNeverHasANameOnTheDisk() throws IOException {
        try (var recording = new AudioBuffer(folder)) {
            recording.add(2_000, new Sounds(1).bytes());
            recording.add(0, new Sounds(1).bytes());
            recording.add(2_000, new Sounds(1).bytes());

            assertThat(folder).isEmptyDirectory();
            assertThat(recording.recorded()).containsExactly(new TimeRange(0, 1_000), new TimeRange(2_000, 3_000));
        }
    }

    @Tag("long")
    @Test
    void aProcessThatFailsSaysWhy() throws IOException {
        try (var recording = new AudioBuffer(folder)) {
            assertThatThrownBy(() -> new SpeechToText(folder).transcribe(recording, _ -> {}))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("encoder_model_quantized.onnx");
        }
    }
}
