package onsite.localmodels.speech;

import java.io.IOException;
import java.nio.ShortBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Cuts a growing recording into turns of a conversation. A short pause ends a clip, which is transcribed
/// at once, and a longer one ends the turn. So most of a long turn is done when it ends. Thread-safe.
public final class SpokenTurns {
    private static final long CLIP_PAUSE = 1_000 - VoiceActivityDetector.MARGIN_MILLIS;
    private static final long TURN_PAUSE = 1_500 - VoiceActivityDetector.MARGIN_MILLIS;
    private static final long CLIP_MAX = 20_000;
    private static final int CLIPS_PER_TURN_MAX = 20;
    private static final long CONTEXT = 5_000; // enough to find the noise floor, or a breath
    private static final long TAIL = 200; // an ending like "-cates" has almost no pitch
    private static final int BREATH = 200;

    private record Clip(Future<?> words, long millis) {}

    private record Turn(TimeRange time, List<Future<List<Utterance>>> clips) {
        boolean isTranscribed() {
            return clips.stream().allMatch(Future::isDone);
        }

        Stream<Utterance> sentences() {
            return clips.stream()
                    .filter(clip -> clip.state() == Future.State.SUCCESS)
                    .flatMap(clip -> clip.resultNow().stream());
        }

        Utterance joined() {
            return new Utterance(time, sentences().map(Utterance::text).collect(Collectors.joining(" ")));
        }
    }

    /// @param speaking whether a turn has begun, and not ended
    /// @param transcribing whether a turn has ended whose words aren't known yet
    /// @param failed whether Whisper failed on the latest turn
    /// @param turns all that have words, in order
    public record Status(boolean speaking, boolean transcribing, boolean failed, List<Utterance> turns) {}

    private final LiveTranscriber transcriber;
    private final Recognizers recognizers;
    private final AudioBuffer recording;
    private final List<Turn> turns = new ArrayList<>();
    private final List<Future<List<Utterance>>> clips = new ArrayList<>();

    /// Those that may still be waiting.
    private final List<Clip> queued = new ArrayList<>();

    private OwnNames names = OwnNames.NONE;
    private volatile String trouble = "";
    private List<TimeRange> voice = List.of();
    private long turnFrom;
    private long clippedTo;
    private long heardTo;

    public SpokenTurns(LiveTranscriber transcriber, Recognizers recognizers, AudioBuffer recording) {
        this.transcriber = transcriber;
        this.recognizers = recognizers;
        this.recording = recording;
        transcriber.warmUp(recognizers);
    }

    /// Applies to the clips from now on.
    public synchronized void expect(OwnNames own) {
        names = own;
    }

    /// The milliseconds of speech that wait for their words.
    public synchronized long backlog() {
        queued.removeIf(clip -> clip.words().isDone());
        return queued.stream().mapToLong(Clip::millis).sum();
    }

    /// Why the server failed on the latest clip, as a sentence; empty if it didn't.
    public String trouble() {
        return trouble;
    }

    /// @param added the interval that the recording just gained; empty while the microphone is muted
    public synchronized void advance(TimeRange added) throws IOException {
        heardTo = Math.max(heardTo, added.to());
        detectVoice(added);
        for (TimeRange passage : TimeRange.joined(unclipped(), CLIP_PAUSE)) {
            endTurnIfPaused(passage.from());
            long from = passage.from();
            while (passage.to() - from > CLIP_MAX) {
                clip(new TimeRange(from, breathBefore(from + CLIP_MAX)), 0);
                from = clippedTo;
            }
            if (heardTo - passage.to() >= CLIP_PAUSE) {
                clip(new TimeRange(from, passage.to()), TAIL);
            }
        }
        if (unclipped().isEmpty()) {
            endTurnIfPaused(heardTo);
        }
    }

    private void detectVoice(TimeRange added) throws IOException {
        boolean wasQuiet = unclipped().isEmpty();
        List<TimeRange> found = new ArrayList<>(voice);
        // Next to the perfect silence of a gap, a hum would pass for a voice.
        for (TimeRange window :
                new TimeRange(Math.max(0, added.from() - CONTEXT), added.to()).clip(recording.recorded())) {
            VoiceActivityDetector.stretches(AudioBuffer.samples(recording.read(window)))
                    .forEach(stretch -> found.add(stretch.plus(window.from())));
        }
        voice = TimeRange.joined(found, 0);
        if (wasQuiet && !unclipped().isEmpty()) {
            transcriber.warmUp(recognizers);
        }
    }

    /// Leaves out the slivers that appear when a later window moves the end of a stretch.
    private List<TimeRange> unclipped() {
        return new TimeRange(clippedTo, heardTo)
                .clip(voice).stream()
                        .filter(stretch ->
                                stretch.from() > clippedTo || stretch.length() > VoiceActivityDetector.MARGIN_MILLIS)
                        .toList();
    }

    /// The quietest moment of the last few seconds, where a cut is least likely to split a word.
    private long breathBefore(long limit) throws IOException {
        long quietest = limit;
        long least = Long.MAX_VALUE;
        for (long at = limit - CONTEXT; at + 2 * BREATH < limit; at += BREATH / 4) {
            ShortBuffer samples = AudioBuffer.samples(recording.read(new TimeRange(at, at + BREATH)));
            long loudness = 0;
            while (samples.hasRemaining()) {
                loudness += Math.abs(samples.get());
            }
            if (loudness < least) {
                least = loudness;
                quietest = at + BREATH / 2;
            }
        }
        return quietest;
    }

    private void clip(TimeRange time, long tail) {
        if (clips.isEmpty()) {
            turnFrom = time.from();
        }
        Future<List<Utterance>> clip = transcriber.transcribe(
                recognizers, recording, new TimeRange(time.from(), time.to() + tail), names, why -> trouble = why);
        clips.add(clip);
        queued.add(new Clip(clip, time.length()));
        clippedTo = time.to();
    }

    private void endTurnIfPaused(long now) {
        if (now - clippedTo >= TURN_PAUSE || clips.size() >= CLIPS_PER_TURN_MAX) {
            endTurn();
        }
    }

    private void endTurn() {
        if (!clips.isEmpty()) {
            turns.add(new Turn(new TimeRange(turnFrom, clippedTo), List.copyOf(clips)));
            clips.clear();
        }
    }

    /// Ends the current turn without waiting for a pause.
    public synchronized void flush() {
        TimeRange.joined(unclipped(), CLIP_PAUSE).forEach(passage -> clip(passage, TAIL));
        endTurn();
    }

    public synchronized Status status() {
        List<Turn> done = turns.stream().takeWhile(Turn::isTranscribed).toList();
        boolean failed = !done.isEmpty()
                && done.getLast().clips().stream().anyMatch(clip -> clip.state() == Future.State.FAILED);
        return new Status(
                !clips.isEmpty() || !unclipped().isEmpty(),
                done.size() < turns.size(),
                failed,
                done.stream()
                        .map(Turn::joined)
                        .filter(turn -> !turn.text().isEmpty())
                        .toList());
    }

    /// Blocks until everything is transcribed. Call it after the last [#advance].
    ///
    /// @throws IOException if Whisper failed, and recognized nothing
    public synchronized SpeechTranscript finish() throws IOException, InterruptedException {
        flush();
        List<Utterance> sentences = new ArrayList<>();
        ExecutionException failure = null;
        for (Turn turn : turns) {
            for (Future<List<Utterance>> clip : turn.clips()) {
                try {
                    sentences.addAll(clip.get());
                } catch (ExecutionException e) {
                    failure = e;
                }
            }
        }
        if (failure != null && sentences.isEmpty()) {
            throw new IOException("Whisper failed: " + failure.getMessage(), failure);
        }
        return new SpeechTranscript(voice, sentences);
    }
}
