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
import org.jspecify.annotations.Nullable;

/// Transcribes short clips in order, in a subprocess that keeps Whisper loaded while people talk. The
/// process ends when it's idle, and starts again on demand. Thread-safe.
public final class LiveTranscriber implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Duration idleMax;
    private final ScheduledThreadPoolExecutor worker = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("listening").factory());
    private volatile @Nullable Process process;
    private @Nullable Future<?> unloading;

    public LiveTranscriber(Duration idleMax) {
        this.idleMax = idleMax;
        worker.setRemoveOnCancelPolicy(true);
    }

    /// Loads Whisper while somebody is still speaking. If that fails, their clip reports it.
    void warmUp(SpeechToText whisper) {
        var _ = worker.submit(() -> load(whisper));
    }

    /// @return sentences, with times in the recording
    Future<List<Utterance>> transcribe(SpeechToText whisper, AudioBuffer recording, TimeRange clip) {
        return worker.submit(() -> exchange(load(whisper), recording.read(clip)).sentences().stream()
                .map(said -> new Utterance(said.time().plus(clip.from()), said.text()))
                .toList());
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

    private SpeechTranscript exchange(Process running, byte[] clip) throws IOException {
        Future<?> watchdog = CompletableFuture.runAsync(
                running::destroy, CompletableFuture.delayedExecutor(PATIENCE.toSeconds(), TimeUnit.SECONDS));
        try {
            var out = new DataOutputStream(running.getOutputStream());
            out.writeInt(clip.length);
            out.write(clip);
            out.flush();
            return SpeechToText.readTranscript(running.inputReader(StandardCharsets.UTF_8), _ -> {});
        } catch (IOException e) {
            unload();
            throw e;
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
