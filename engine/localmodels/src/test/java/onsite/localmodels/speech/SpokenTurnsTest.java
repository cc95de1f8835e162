package onsite.localmodels.speech;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import onsite.localmodels.TestModels;
import onsite.localmodels.models.PretrainedModel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class SpokenTurnsTest {
    @TempDir
    private Path folder;

    @Test
    void pausesEndTurnsNoiseMakesNoneAndAnIdleWhisperExits() throws Exception {
        byte[] room = new Sounds(18)
                .fanAndHum()
                .saying(1, "I would use dynamic programming for this problem.")
                .typing(5, 12)
                .saying(13, "The second example is wrong.")
                .bytes();
        var whisper = new SpeechToText(
                TestModels.models().find(PretrainedModel.HEARING).orElseThrow());
        try (var recording = new AudioBuffer(folder);
                var transcriber = new LiveTranscriber(Duration.ofSeconds(3))) {
            recording.add(0, room);
            var turns =
                    new SpokenTurns(transcriber, new Recognizers(Optional.of(whisper), Optional.empty()), recording);
            turns.advance(new TimeRange(0, 3_000));
            assertThat(turns.status().speaking()).isTrue();
            for (long at = 3_000; at < 18_000; at += 300) {
                turns.advance(new TimeRange(at, at + 300));
            }
            assertThat(turns.status().speaking()).isFalse();

            assertThat(turns.finish().sentences()).hasSize(2);
            assertThat(turns.status().turns())
                    .satisfiesExactly(
                            first -> assertThat(first.text()).contains("dynamic programming"),
                            second -> assertThat(second.text()).contains("second example"));
            ProcessHandle.current()
                    .children()
                    .filter(child -> child.info().commandLine().orElse("").contains("-Xmx96m"))
                    .forEach(child -> assertThat(child.onExit()).succeedsWithin(Duration.ofMinutes(2)));
        }
    }

    @Test
    void theBuiltInModelTakesOverFromAServerThatFails(@TempDir Path folder) throws Exception {
        byte[] room = new Sounds(10)
                .saying(1, "The second example is wrong.")
                .saying(6, "The second example is wrong.")
                .bytes();
        var whisper = new SpeechToText(
                TestModels.models().find(PretrainedModel.HEARING).orElseThrow());
        var requests = new AtomicInteger();
        Recognizers.Server broken = (_, _) -> {
            requests.incrementAndGet();
            throw new IOException("It's down.");
        };
        try (var recording = new AudioBuffer(folder);
                var transcriber = new LiveTranscriber(Duration.ofSeconds(3))) {
            recording.add(0, room);
            var turns =
                    new SpokenTurns(transcriber, new Recognizers(Optional.of(whisper), Optional.of(broken)), recording);
            turns.advance(new TimeRange(0, 10_000));

            assertThat(turns.finish().sentences())
                    .hasSize(2)
                    .allMatch(each -> each.text().contains("second example"));
            assertThat(turns.trouble()).isEqualTo("It's down.");
            assertThat(requests).hasValue(1);
        }
    }
}
