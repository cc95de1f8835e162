package onsite.app.platform.modelclient;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import onsite.app.platform.store.PersonId;
import onsite.interviewer.Interviewer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Has the model in Setup take the interviewer's turns in the background, so that no message waits for it. A
/// conversation has one turn at a time. Thread-safe.
public final class InterviewerTurns {
    private static final Logger log = LoggerFactory.getLogger(InterviewerTurns.class);

    /// One exercise's conversation. Its methods run on another thread, after the request has ended.
    public interface Room {
        /// The round as it is now; empty if this conversation is over.
        Optional<Interviewer> interviewer();

        boolean isOpen();

        /// @param words empty if the model kept quiet
        void say(String words, String model);

        /// @param sentence why the model didn't reply
        void fail(String sentence);
    }

    /// @param conversation unique among the person's
    public record Key(PersonId person, String conversation) {}

    /// How far a turn has come.
    ///
    /// @param version changes whenever the words do
    /// @param stored the number of replies that the running turns have stored
    /// @param words those that are still arriving
    public record Progress(int version, int stored, String words) {}

    private final Map<Key, Turn> running = new HashMap<>();

    /// If a turn is running, another follows it, because the model hasn't seen what's new.
    public synchronized void start(Key key, LanguageModelClient model, Room room) {
        Turn earlier = running.get(key);
        if (earlier != null) {
            earlier.again = true;
            return;
        }
        var turn = new Turn(model, room);
        running.put(key, turn);
        Thread.startVirtualThread(() -> {
            do {
                turn.take();
            } while (goesOn(key, turn));
        });
    }

    private synchronized boolean goesOn(Key key, Turn turn) {
        boolean again = turn.again;
        turn.again = false;
        if (!again) {
            running.remove(key);
            turn.show("", false);
        }
        return again;
    }

    /// Empty unless a turn is running.
    public synchronized Optional<Progress> progress(Key key) {
        return Optional.ofNullable(running.get(key)).map(turn -> turn.progress);
    }

    /// Waits until a running turn is beyond this version, or over.
    ///
    /// @return empty unless a turn is still running
    public Optional<Progress> await(Key key, int version, Duration patience) {
        CompletableFuture<Boolean> change;
        synchronized (this) {
            Turn turn = running.get(key);
            if (turn == null || turn.progress.version() != version) {
                return progress(key);
            }
            change = turn.change.copy();
        }
        change.completeOnTimeout(false, patience.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        return progress(key);
    }

    /// Its fields are guarded by the enclosing object.
    private final class Turn implements Interviewer.Listener {
        private final LanguageModelClient model;
        private final Room room;
        private Progress progress = new Progress(0, 0, "");
        private CompletableFuture<Boolean> change = new CompletableFuture<>();
        private boolean again;

        Turn(LanguageModelClient model, Room room) {
            this.model = model;
            this.room = room;
        }

        void take() {
            try {
                tryTurn();
            } catch (RuntimeException e) {
                log.warn("the interviewer's turn wasn't stored", e);
            }
        }

        private void tryTurn() {
            try {
                Optional<Interviewer> interviewer = room.interviewer();
                if (interviewer.isPresent()) {
                    interviewer.get().takeTurn(model::turn, this);
                }
            } catch (LanguageModelClient.Unavailable e) {
                fail(e.sentence());
            } catch (RuntimeException e) {
                log.warn("the interviewer's turn failed", e);
                fail("Onsite ran into an error during the interviewer's turn.");
            }
        }

        private void fail(String sentence) {
            room.fail(sentence);
            show("", true);
        }

        @Override
        public void preview(String soFar) {
            show(soFar, false);
        }

        @Override
        public void say(String words) {
            room.say(words, model.server().model());
            show("", true);
        }

        @Override
        public boolean goesOn() {
            return room.isOpen();
        }

        void show(String words, boolean hasStored) {
            synchronized (InterviewerTurns.this) {
                progress = new Progress(progress.version() + 1, progress.stored() + (hasStored ? 1 : 0), words);
                change.complete(true);
                change = new CompletableFuture<>();
            }
        }
    }
}
