package onsite.localmodels.speech;

import ai.onnxruntime.OrtException;
import java.nio.ShortBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;

/// Transcribes a recording of any length.
///
/// Whisper always processes 30 seconds, and hallucinates on silence. So it gets only the voiced passages, one at a
/// time. Concatenating them would be faster, but a sentence could then end up on the wrong side of a silence.
final class Transcriber {
    private static final long WINDOW = Spectrogram.SAMPLES / AudioBuffer.PER_MILLI;
    private static final long PAUSE_MAX = 3_000; // inside a passage
    private static final long REST = 1_500; // too little voice to listen to again

    /// One of [Whisper]'s ways to transcribe a window.
    interface Decoder {
        List<Utterance> transcribe(float[] samples) throws OrtException;
    }

    private final Decoder whisper;
    private final ShortBuffer recording;
    private final List<TimeRange> voice;

    Transcriber(Decoder whisper, ShortBuffer recording, List<TimeRange> voice) {
        this.whisper = whisper;
        this.recording = recording;
        this.voice = voice;
    }

    /// @param progress receives the percentage completed
    SpeechTranscript transcribe(IntConsumer progress) throws OrtException {
        List<Utterance> phrases = new ArrayList<>();
        for (TimeRange passage : TimeRange.joined(voice, PAUSE_MAX)) {
            List<TimeRange> rest = passage.clip(voice);
            while (!rest.isEmpty()) {
                long next = listen(rest, phrases);
                rest = new TimeRange(next, passage.to()).clip(voice);
                progress.accept(
                        (int) (100 * TimeRange.total(new TimeRange(0, next).clip(voice)) / TimeRange.total(voice)));
            }
        }
        return new SpeechTranscript(voice, SentenceSegmenter.of(phrases, voice));
    }

    /// Transcribes one window, which ends at a pause if there is one.
    ///
    /// @param rest the passage's voiced intervals that aren't transcribed yet
    /// @return the time to continue from
    private long listen(List<TimeRange> rest, List<Utterance> phrases) throws OrtException {
        long from = rest.getFirst().from();
        long pause = rest.stream()
                .mapToLong(TimeRange::to)
                .filter(to -> to <= from + WINDOW)
                .max()
                .orElse(0);
        long to = pause > 0 ? pause : from + WINDOW;
        List<Utterance> heard = whisper.transcribe(samples(from, to));
        // Without a pause, the last phrase is cut off, so transcribe it again in the next window.
        int complete = pause > 0 || heard.size() < 2 ? heard.size() : heard.size() - 1;
        heard.subList(0, complete)
                .forEach(phrase -> phrases.add(new Utterance(phrase.time().plus(from), phrase.text())));
        // Whisper may stop early. If so, continue from where it stopped.
        long next = complete == 0 ? to : from + heard.get(complete - 1).time().to();
        boolean more = complete < heard.size() || TimeRange.total(new TimeRange(next, to).clip(voice)) > REST;
        return more && next > from + REST ? next : to;
    }

    private float[] samples(long from, long to) {
        float[] samples = new float[(int) (to - from) * AudioBuffer.PER_MILLI];
        for (int i = 0; i < samples.length; i++) {
            samples[i] = recording.get((int) from * AudioBuffer.PER_MILLI + i) / 32_768f;
        }
        return samples;
    }
}
