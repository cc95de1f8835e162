package onsite.systemdesign.conversation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import onsite.interviewer.CandidateMessage;
import onsite.interviewer.DialogueAct;
import onsite.interviewer.Hearing;
import onsite.interviewer.Intent;
import onsite.interviewer.InterviewPolicy;
import onsite.interviewer.Move;
import onsite.interviewer.Observation;
import onsite.interviewer.Reply;
import onsite.interviewer.Topic;
import onsite.interviewer.Transcript;
import onsite.interviewer.TurnResult;
import onsite.interviewer.Utterance;
import onsite.localmodels.questions.QuestionMatcher;
import onsite.rubrics.Turn;
import onsite.rubrics.TurnRequest;
import onsite.systemdesign.session.DesignPhase;
import onsite.systemdesign.session.DesignSession;

/// Conducts a system design interview.
public final class DesignPolicy implements InterviewPolicy {
    private final DesignSession now;
    private final Utterance said;
    private final DesignMessage message;
    private final DesignReplies replies;

    /// The candidate's words since the interviewer last spoke, up to and including the new ones.
    private final String unanswered;

    private final BuiltInListener listener;
    private final Optional<BuiltInListener.Outcome> byEar;

    /// Blocks until the drawing is simulated, if the reply depends on that.
    ///
    /// @param now without a message that's being corrected
    /// @param as `ask` or `explain` if the caller knows what the message is; otherwise empty
    /// @param simulation checks the current drawing
    public DesignPolicy(
            DesignSession now,
            Duration left,
            QuestionMatcher matcher,
            Supplier<DrawingCheck> simulation,
            Utterance said,
            String as) {
        this.now = now;
        this.said = said;
        this.unanswered = transcript().unanswered(said.text());
        this.message = said.isPause()
                ? DesignMessage.of(matcher, now, unanswered, "explain", false)
                : DesignMessage.of(matcher, now, said.text(), as, said.isSpoken());
        Optional<DrawingCheck> check =
                DesignReplies.needsCheck(now, message()) ? Optional.of(simulation.get()) : Optional.empty();
        this.replies = new DesignReplies(now, left, check);
        this.listener = new BuiltInListener(now, message, unanswered);
        this.byEar = mayGoOn() ? Optional.empty() : listener.outcome();
    }

    @Override
    public Transcript transcript() {
        return now.transcript().all();
    }

    @Override
    public Duration left() {
        return replies.left();
    }

    @Override
    public CandidateMessage message() {
        return message.wording();
    }

    @Override
    public boolean mayGoOn() {
        return said.isSpoken()
                && message.act() == DialogueAct.STATEMENT
                && message.answer().isEmpty();
    }

    @Override
    public Optional<Reply> beforeModel() {
        return replies.howToDraw(unanswered).map(message::answered);
    }

    @Override
    public boolean asksModel() {
        return !replies.overrulesModel(message());
    }

    @Override
    public TurnRequest request() {
        TurnRequest request = DesignTurns.request(replies, said.text());
        return said.isSpoken() ? request.withTranscribed(List.of(said.text())) : request;
    }

    private boolean isSpoken() {
        return said.isSpoken() || said.isPause();
    }

    @Override
    public Optional<Reply> adopt(Turn turn) {
        return turn.speech()
                .map(replies::adopt)
                .map(reply -> withPickedFacts(reply, turn))
                .map(reply -> waiting(reply, turn));
    }

    /// The model's words assumed that the round would move on, so Onsite's take their place.
    private Reply waiting(Reply reply, Turn turn) {
        Optional<String> reason = new DesignListener(now).reasonToWait(turn, isSpoken());
        if (reason.isEmpty()) {
            return reply;
        }
        Reply kept =
                turn.movesOn() && reply.help() == 0 ? Reply.of(Move.ANSWER, "").withFacts(reply.facts()) : reply;
        return kept.withAnswer((reply.answer() + " " + reason.get()).strip());
    }

    private Reply withPickedFacts(Reply reply, Turn turn) {
        List<String> facts = turn.facts().stream()
                .filter(id -> !id.equals(DesignTurns.STATEMENT))
                .toList();
        String statement =
                turn.facts().contains(DesignTurns.STATEMENT) ? now.interview().problem() : "";
        return reply.withFacts(facts).withAnswer((statement + " " + DesignMessage.answers(now, facts)).strip());
    }

    @Override
    public Optional<Reply> beforeSmallTalk(Turn turn) {
        return byEar.map(BuiltInListener.Outcome::reply).or(this::answer);
    }

    private Optional<Reply> answer() {
        if (!message.answer().isEmpty()) {
            return Optional.of(message.answered(Reply.of(Move.ANSWER, "")));
        }
        return message.guess()
                .map(question -> Reply.about(
                        Move.ANSWER,
                        new Topic.Guess(question),
                        "I'm not sure what you're asking. Do you mean, “%s” If not, ask it another way, or tell me what you'd assume."
                                .formatted(question)));
    }

    @Override
    public boolean isClosed() {
        return replies.isClosed();
    }

    @Override
    public Optional<Reply> nextHint() {
        return new DesignHints(now, replies.check()).next();
    }

    @Override
    public Reply noHint() {
        return replies.noHint();
    }

    @Override
    public Reply byRule(Turn turn) {
        return replies.reply(message(), DesignMessageMatcher.objection(unanswered, now));
    }

    @Override
    public TurnResult conclude(Reply reply, Turn turn, String failure) {
        List<Observation> observations = observations(reply, turn);
        boolean explains = message.explains()
                || mayGoOn()
                || beforeModel().isPresent()
                || observations.stream()
                        .anyMatch(each ->
                                !(each instanceof Observation.MoveOn || each instanceof Observation.Confirmation));
        Intent intent = explains && !said.isPause() ? Intent.REMARK : Intent.ASIDE;
        return new TurnResult(new Hearing(said.text(), false, intent, observations), reply, failure);
    }

    private List<Observation> observations(Reply reply, Turn turn) {
        if (turn.speech().isEmpty()) {
            return new ArrayList<>(byEar.filter(heard -> heard.reply().equals(reply))
                    .map(BuiltInListener.Outcome::observations)
                    .orElse(List.of()));
        }
        List<Observation> observations = new DesignListener(now).observations(turn, said.text());
        // A model may miss an estimate.
        if (observations.isEmpty() && now.step() == DesignPhase.ESTIMATE) {
            listener.estimates().ifPresent(heard -> observations.addAll(heard.observations()));
        }
        boolean movesOn = turn.movesOn() || (message.act() == DialogueAct.MOVE_ON && listener.movesOn());
        if (movesOn && new DesignListener(now).reasonToWait(turn, isSpoken()).isEmpty()) {
            observations.add(new Observation.MoveOn());
        }
        return observations;
    }

    /// A repair has no clock.
    @Override
    public Optional<Reply> interjection(Optional<Reply> clock) {
        return now.isRepair() ? Optional.empty() : clock;
    }
}
