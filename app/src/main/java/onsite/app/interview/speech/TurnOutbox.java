package onsite.app.interview.speech;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import onsite.localmodels.speech.SpokenTurns;
import onsite.localmodels.speech.TimeRange;
import onsite.localmodels.speech.Utterance;

/// Offers each spoken turn to the browser until it confirms that it has sent it to the interviewer. So a
/// turn survives a page load. Thread-safe.
final class TurnOutbox {
    /// @param id when it began, in milliseconds since the epoch
    record Turn(String id, String text) {}

    /// The response to a chunk of audio; see [SpokenTurns.Status].
    ///
    /// @param backlog the milliseconds of speech that wait for their words
    /// @param trouble with the recognizer's server, as a sentence; may be empty
    record Heard(
            boolean speaking, boolean transcribing, boolean failed, List<Turn> turns, long backlog, String trouble) {
        static final Heard NOTHING = new Heard(false, false, false, List.of(), 0, "");
    }

    private final SpokenTurns turns;
    private final Instant began;
    private final Set<TimeRange> sent = new LinkedHashSet<>();

    TurnOutbox(SpokenTurns turns, Instant began) {
        this.turns = turns;
        this.began = began;
    }

    SpokenTurns turns() {
        return turns;
    }

    /// @param confirmed the ids of turns that the interviewer has received
    synchronized Heard exchange(List<String> confirmed) {
        SpokenTurns.Status status = turns.status();
        List<Turn> waiting = new ArrayList<>();
        for (Utterance turn : status.turns()) {
            String id = String.valueOf(began.toEpochMilli() + turn.time().from());
            if (confirmed.contains(id)) {
                sent.add(turn.time());
            } else if (!sent.contains(turn.time())) {
                waiting.add(new Turn(id, turn.text()));
            }
        }
        return new Heard(
                status.speaking(), status.transcribing(), status.failed(), waiting, turns.backlog(), turns.trouble());
    }

    synchronized List<TimeRange> sent() {
        return List.copyOf(sent);
    }
}
