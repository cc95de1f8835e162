package onsite.app.interview.room;

import java.util.Optional;
import onsite.app.platform.modelclient.InterviewerTurns;
import onsite.app.platform.rounds.Conversation;
import onsite.interviewer.Interviewer;

/// Reads the round anew for each of a model's turns, and stores what it says. Use it on one thread.
final class ModelTurns implements InterviewerTurns.Room {
    private final RoundRunner start;

    /// Where the conversation was when the latest turn began.
    private Optional<Conversation.Mark> seen = Optional.empty();

    /// @param start the round when the first turn was asked for
    ModelTurns(RoundRunner start) {
        this.start = start;
    }

    @Override
    public Optional<Interviewer> interviewer() {
        Optional<RoundRunner> current = start.reloaded().filter(this::isDue);
        if (current.isEmpty()) {
            return Optional.empty();
        }
        seen = Optional.of(current.get().conversation().mark());
        return current.get().interviewer();
    }

    private boolean isDue(RoundRunner now) {
        return seen.map(now.conversation()::hasNewsSince).orElseGet(now::isTurnDue);
    }

    @Override
    public boolean isOpen() {
        return start.reloaded().isPresent();
    }

    @Override
    public void say(String words, String model) {
        var turn = Conversation.Turn.by(model, words);
        Optional<RoundRunner> current = start.reloaded();
        if (current.isPresent()) {
            current.get().conversation().store(turn, seen.orElseThrow());
            // Speech and verdicts wait for the next turn. Once a reply is stored after them, nothing else starts that.
            start.reloaded().filter(this::isDue).ifPresent(now -> now.seat().takeTurn(this));
        } else if (words.isEmpty() && isRunning()) {
            // A tool has opened the next question. Without this, a candidate who came back would be sent on again.
            start.conversation().store(turn, seen.orElseThrow());
        }
    }

    private boolean isRunning() {
        return start.mock()
                .sessions()
                .round(start.round().id())
                .filter(round -> !round.ended())
                .isPresent();
    }

    @Override
    public void fail(String sentence) {
        start.reloaded()
                .map(RoundRunner::conversation)
                .ifPresent(now -> now.store(Conversation.Turn.failed(sentence), seen.orElseGet(now::mark)));
    }
}
