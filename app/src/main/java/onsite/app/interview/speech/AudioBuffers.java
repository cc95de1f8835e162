package onsite.app.interview.speech;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import onsite.app.platform.rounds.Transcript;
import onsite.app.platform.rounds.TranscriptStore;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.PersonId;
import onsite.localmodels.speech.AudioBuffer;
import onsite.localmodels.speech.LiveTranscriber;
import onsite.localmodels.speech.OwnNames;
import onsite.localmodels.speech.Recognizers;
import onsite.localmodels.speech.SpeechTranscript;
import onsite.localmodels.speech.SpokenTurns;
import onsite.localmodels.speech.TimeRange;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Buffers audio until a recording is stopped or goes idle. Then transcribes it, one recording at a time, and deletes
/// the audio. A hands-free recording is transcribed as it arrives. Thread-safe.
public final class AudioBuffers implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(AudioBuffers.class);

    /// Long enough to load the next page of a round.
    private static final Duration IDLE_MAX = Duration.ofSeconds(20);

    private static final long STEP_MILLIS = 30_000;
    private static final long KEYSTROKES_APART = 3_000;

    private static final Duration WHISPER_IDLE_MAX = Duration.ofSeconds(90);

    private final LiveTranscriber liveTranscriber = new LiveTranscriber(WHISPER_IDLE_MAX);
    private final Path folder;
    private final Clock clock;
    private final List<Take> takes = new ArrayList<>();
    private final ExecutorService transcribing = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("transcribing").factory());
    private final ScheduledExecutorService watching = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("recordings").factory());

    /// A chunk of audio, with flags for what the candidate did meanwhile.
    static final class AudioChunk {
        private final Instant at;
        private final byte[] samples;
        private final boolean typed;
        private final boolean firstCode;
        private final boolean live;
        private final boolean flush;
        private final OwnNames names;

        AudioChunk(Instant at, byte[] samples, List<String> marks, OwnNames names) {
            this.names = names;
            this.at = at;
            this.samples = samples;
            this.typed = marks.contains("typed");
            this.firstCode = marks.contains("code");
            this.live = marks.contains("live");
            this.flush = marks.contains("flush");
        }

        private TimeRange since(Instant began) {
            return new TimeRange(0, samples.length / AudioBuffer.BYTES_PER_MILLI)
                    .plus(Math.max(0, Duration.between(began, at).toMillis()));
        }
    }

    private final class Take {
        private final Journal journal;
        private final String subject;
        private final Instant began;
        private final Recognizers hearing;
        private final AudioBuffer sound = new AudioBuffer(folder);
        private final List<TimeRange> typed = new ArrayList<>();
        private final List<Long> firstCode = new ArrayList<>();
        private final Optional<TurnOutbox> outbox;
        private Instant fed = clock.instant();
        private boolean complete;
        private volatile int percent;

        Take(Journal journal, String subject, Instant began, Recognizers hearing, boolean live) throws IOException {
            this.journal = journal;
            this.subject = subject;
            this.began = began;
            this.hearing = hearing;
            this.outbox = live
                    ? Optional.of(new TurnOutbox(new SpokenTurns(liveTranscriber, hearing, sound), began))
                    : Optional.empty();
        }

        boolean isOf(PersonId person, String other) {
            return journal.person().equals(person) && subject.equals(other);
        }

        void store(Transcript transcript) {
            new TranscriptStore(journal).put(subject, transcript, clock.instant());
        }
    }

    /// @param folder for temporary audio files
    public AudioBuffers(Path folder, Clock clock) {
        this.folder = folder;
        this.clock = clock;
        var _ = watching.scheduleWithFixedDelay(this::completeIdle, 5, 5, TimeUnit.SECONDS);
    }

    /// Appends audio to the running recording.
    ///
    /// @return false if there is none, if it's full, or if hands-free began or ended
    synchronized boolean add(PersonId person, String subject, AudioChunk chunk) throws IOException {
        Optional<Take> running = running(person, subject);
        if (running.isEmpty()) {
            return false;
        }
        Take take = running.get();
        TimeRange time = chunk.since(take.began);
        if (time.to() > AudioBuffer.LENGTH_MAX.toMillis() || chunk.live != take.outbox.isPresent()) {
            complete(take);
            return false;
        }
        take.fed = clock.instant();
        if (time.length() > 0) {
            take.sound.add(time.from(), chunk.samples);
        }
        if (chunk.typed) {
            take.typed.add(time);
        }
        if (chunk.firstCode) {
            take.firstCode.add(time.to());
        }
        if (take.outbox.isPresent()) {
            SpokenTurns turns = take.outbox.get().turns();
            turns.expect(chunk.names);
            turns.advance(time);
            if (chunk.flush) {
                turns.flush();
            }
        }
        return true;
    }

    /// @param confirmed the ids of turns that the interviewer has received
    synchronized TurnOutbox.Heard heard(PersonId person, String subject, List<String> confirmed) {
        return running(person, subject)
                .flatMap(take -> take.outbox)
                .map(outbox -> outbox.exchange(confirmed))
                .orElse(TurnOutbox.Heard.NOTHING);
    }

    synchronized void begin(Journal journal, String subject, Recognizers hearing, AudioChunk chunk) throws IOException {
        if (running(journal.person(), subject).isEmpty()) {
            var take = new Take(journal, subject, chunk.at, hearing, chunk.live);
            takes.add(take);
            take.store(Transcript.without(take.began, Transcript.State.OPEN));
        }
        add(journal.person(), subject, chunk);
    }

    private Optional<Take> running(PersonId person, String subject) {
        return takes.stream()
                .filter(take -> take.isOf(person, subject) && !take.complete)
                .findFirst();
    }

    /// Does nothing if no recording is running.
    synchronized void complete(PersonId person, String subject) {
        running(person, subject).ifPresent(this::complete);
    }

    synchronized void completeIdle() {
        Instant since = clock.instant().minus(IDLE_MAX);
        takes.stream()
                .filter(take -> !take.complete && take.fed.isBefore(since))
                .forEach(this::complete);
    }

    private void complete(Take take) {
        take.complete = true;
        transcribing.execute(() -> transcribe(take));
    }

    /// The percentage that is transcribed; empty if this server has no audio for the subject.
    synchronized Optional<Integer> progress(PersonId person, String subject) {
        return takes.stream()
                .filter(take -> take.isOf(person, subject))
                .map(take -> take.percent)
                .findFirst();
    }

    private void transcribe(Take take) {
        try {
            take.store(transcript(take));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            log.warn("a transcript can't be stored", e);
        } finally {
            synchronized (this) {
                takes.remove(take);
            }
        }
    }

    private Transcript transcript(Take take) throws InterruptedException {
        try (AudioBuffer sound = take.sound) {
            SpeechTranscript speech =
                    take.outbox.isPresent() ? take.outbox.get().turns().finish() : transcribeWhole(take);
            return new Transcript(
                    take.began,
                    Transcript.State.DONE,
                    sound.recorded(),
                    speech,
                    TimeRange.joined(take.typed, KEYSTROKES_APART),
                    take.firstCode,
                    take.outbox.map(TurnOutbox::sent));
        } catch (IOException e) {
            log.warn("a recording can't be transcribed: {}", e.getMessage());
            return Transcript.without(take.began, Transcript.State.FAILED);
        }
    }

    /// A server gets a recording in the same short clips as a conversation.
    private SpeechTranscript transcribeWhole(Take take) throws IOException, InterruptedException {
        if (take.hearing.server().isEmpty()) {
            return take.hearing.builtIn().orElseThrow().transcribe(take.sound, percent -> take.percent = percent);
        }
        var turns = new SpokenTurns(liveTranscriber, take.hearing, take.sound);
        for (TimeRange recorded : take.sound.recorded()) {
            for (long at = recorded.from(); at < recorded.to(); at += STEP_MILLIS) {
                turns.advance(new TimeRange(at, Math.min(at + STEP_MILLIS, recorded.to())));
            }
        }
        return turns.finish();
    }

    /// Deletes the sound that hasn't been transcribed yet.
    @Override
    public synchronized void close() {
        watching.shutdownNow();
        transcribing.shutdownNow();
        liveTranscriber.close();
        for (Take take : takes) {
            try {
                take.sound.close();
            } catch (IOException e) {
                log.debug("a recording goes when the process ends", e);
            }
        }
        takes.clear();
    }
}
