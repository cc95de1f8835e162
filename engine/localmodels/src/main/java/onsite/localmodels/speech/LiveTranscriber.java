package onsite.localmodels.speech;

import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Transcribes short clips in order: on a server, or in a subprocess that keeps Whisper loaded while people
/// talk. The process ends when it's idle, and starts again on demand. Thread-safe.
public final class LiveTranscriber implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /// After a failure, so that a server that hangs doesn't hold up every clip.
    private static final Duration SERVER_REST = Duration.ofMinutes(3);

    private final Duration idleMax;
    private final ScheduledThreadPoolExecutor worker = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("listening").factory());
    private volatile @Nullable Process process;
    private @Nullable Future<?> unloading;
    private long serverRestsUntil = System.nanoTime();

    public LiveTranscriber(Duration idleMax) {
        this.idleMax = idleMax;
        worker.setRemoveOnCancelPolicy(true);
    }

    /// Loads Whisper while somebody is still speaking. If that fails, their clip reports it.
    void warmUp(Recognizers recognizers) {
        if (recognizers.server().isEmpty()) {
            var _ = worker.submit(() -> load(recognizers.builtIn().orElseThrow()));
        }
    }

    /// @param onTrouble gets why the server failed, as a sentence, or an empty string if it replied
    /// @return sentences, with times in the recording
    Future<List<Utterance>> transcribe(
            Recognizers recognizers,
            AudioBuffer recording,
            TimeRange clip,
            OwnNames names,
            Consumer<String> onTrouble) {
        return worker.submit(() -> sentences(recognizers, recording.read(clip), names, onTrouble).stream()
                .map(said -> new Utterance(said.time().plus(clip.from()), said.text()))
                .toList());
    }

    private List<Utterance> sentences(Recognizers recognizers, byte[] clip, OwnNames names, Consumer<String> onTrouble)
            throws IOException {
        boolean isResting = recognizers.builtIn().isPresent() && System.nanoTime() - serverRestsUntil < 0;
        if (recognizers.server().isPresent() && !isResting) {
            try {
                List<Utterance> heard = ask(recognizers.server().get(), clip, names);
                onTrouble.accept("");
                return heard;
            } catch (IOException e) {
                onTrouble.accept(String.valueOf(e.getMessage()));
                serverRestsUntil = System.nanoTime() + SERVER_REST.toNanos();
                if (recognizers.builtIn().isEmpty()) {
                    throw e;
                }
            }
        }
        return exchange(load(recognizers.builtIn().orElseThrow()), clip, names).sentences();
    }

    /// A server decodes only once, so its prompt only has what the candidate has written.
    private static List<Utterance> ask(Recognizers.Server server, byte[] clip, OwnNames names) throws IOException {
        String text =
                server.transcribe(Wav.of(clip), names.names().isEmpty() ? "" : InterviewTerms.prompt(names.names()));
        if (InterviewTerms.onlyRepeatsPrompt(text, names.names())) {
            return List.of();
        }
        var time = new TimeRange(0, clip.length / AudioBuffer.BYTES_PER_MILLI);
        String words = SpokenComplexity.normalize(text.replaceAll("\\s+", " ").strip());
        return SentenceSegmenter.of(List.of(new Utterance(time, words)), List.of(time));
    }

    private Process load(SpeechToText whisper) throws IOException {
        if (unloading != null) {
            unloading.cancel(false);
        }
        unloading = worker.schedule(this::unload, idleMax.toMillis(), TimeUnit.MILLISECONDS);
        Process running = process;
        if (running == null || !running.isAlive()) {
            running = whisper.start(List.of(), LiveTranscriptionProcess.class, "-Xmx96m");
            process = running;
        }
        return running;
    }

    private SpeechTranscript exchange(Process running, byte[] clip, OwnNames names) throws IOException {
        long began = System.nanoTime();
        Future<?> watchdog = CompletableFuture.runAsync(
                running::destroy, CompletableFuture.delayedExecutor(PATIENCE.toSeconds(), TimeUnit.SECONDS));
        try {
            var out = new DataOutputStream(running.getOutputStream());
            out.writeUTF(String.join("\n", names.names()));
            out.writeInt(clip.length);
            out.write(clip);
            out.flush();
            return SpeechToText.readTranscript(running.inputReader(StandardCharsets.UTF_8), _ -> {});
        } catch (IOException e) {
            boolean hung = System.nanoTime() - began >= PATIENCE.toNanos();
            unload();
            throw hung ? new IOException("Whisper didn't answer within " + PATIENCE.toSeconds() + " seconds", e) : e;
        } finally {
            watchdog.cancel(false);
        }
    }

    private void unload() {
        Process running = process;
        process = null;
        if (running != null) {
            running.destroy();
        }
    }

    @Override
    public void close() {
        worker.shutdownNow();
        unload();
    }
}
