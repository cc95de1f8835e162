package onsite.app.interview.room;

import java.time.Duration;
import java.util.Optional;
import onsite.app.platform.modelclient.InterviewerTurns;
import onsite.app.platform.modelclient.LanguageModelClient;
import onsite.app.platform.modelclient.ModelAccess;
import onsite.app.platform.rounds.Conversation;
import onsite.interviewer.Interviewer;

/// A model's turns in one conversation. Each runs in the background, reads the round anew, and stores what's said.
final class ModelTurns implements InterviewerTurns.Room {
    private static final Duration WAIT_MAX = Duration.ofSeconds(10);

    private final RoundRunner start;
    private final ModelAccess access;
    private final InterviewerTurns.Key key;

    /// Where the conversation was when the latest turn began. Only the thread of the turns uses it.
    private Optional<Conversation.Mark> seen = Optional.empty();

    /// @param start the round when the first turn was asked for
    ModelTurns(RoundRunner start) {
        this.start = start;
        access = start.mock().app().model(start.mock().user());
        key = new InterviewerTurns.Key(
                access.person(), start.round().conversation(start.item().index()));
    }

    /// Returns at once.
    ///
    /// @return false if the person has no model that may interview
    boolean begin() {
        Optional<LanguageModelClient> model = access.interviewer(start.round().subject());
        model.ifPresent(it -> access.models().turns().start(key, it, this));
        return model.isPresent();
    }

    boolean isSpeaking() {
        return access.models().turns().progress(key).isPresent();
    }

    /// Waits until more words have arrived than this version has.
    ///
    /// @return empty once the turn is over
    Optional<InterviewerTurns.Progress> await(int version) {
        return access.models().turns().await(key, version, WAIT_MAX);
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
            start.reloaded().filter(this::isDue).ifPresent(_ -> begin());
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
