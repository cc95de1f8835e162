package onsite.interviewer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.rubrics.Turn;
import onsite.rubrics.TurnRequest;

/// Conducts a round in which the candidate builds or fixes something.
public final class WorkPolicy implements InterviewPolicy {
    private static final Duration QUIET_MAX = Duration.ofMinutes(4);

    private final WorkMessage heard;
    private final FactAnswers facts;
    private final Situation now;
    private final Duration quiet;
    private final boolean withFriend;

    private WorkPolicy(
            Situation before,
            FactAnswers facts,
            WorkMessage heard,
            boolean mayWait,
            Duration quiet,
            boolean withFriend) {
        this.heard = heard;
        this.facts = facts;
        this.now = before.during(before.progress().with(heard.plan(), heard.claimed()), mayWait);
        this.quiet = quiet;
        this.withFriend = withFriend;
    }

    /// @param withFriend whether a person is the interviewer, so that Onsite only gives the facts
    public static WorkPolicy hearing(Situation now, FactAnswers facts, WorkMessage message, boolean withFriend) {
        boolean mayWait = BuiltInInterviewer.isAboutWork(message.wording(), now.transcript());
        return new WorkPolicy(now, facts, message, mayWait, Duration.ZERO, withFriend);
    }

    /// For a turn without a message.
    ///
    /// @param quiet how long the candidate has neither said nor changed anything
    public static WorkPolicy waiting(Situation now, FactAnswers facts, Duration quiet) {
        return new WorkPolicy(now, facts, WorkMessage.NONE, true, quiet, false);
    }

    /// The round as it stands, for an app that holds the interview. Doesn't wait for the judge.
    public static TurnRequest snapshot(Situation now, FactAnswers facts) {
        return new WorkPolicy(now, facts, WorkMessage.NONE, false, Duration.ZERO, false).request();
    }

    @Override
    public Transcript transcript() {
        return now.transcript();
    }

    @Override
    public Duration left() {
        return now.left();
    }

    @Override
    public CandidateMessage message() {
        return heard.wording();
    }

    @Override
    public Optional<Reply> beforeModel() {
        return withFriend ? Optional.of(Reply.SILENCE.withFacts(facts.askedFor(message()))) : Optional.empty();
    }

    @Override
    public boolean asksModel() {
        return !message().text().isBlank();
    }

    /// A model reads the statement itself, so it needs no quotes from it.
    @Override
    public TurnRequest request() {
        return new ModelInterviewer(now)
                .request(facts.quotes().negate(), message().text());
    }

    @Override
    public Optional<Reply> adopt(Turn turn) {
        return new ModelInterviewer(now).reply(turn, message());
    }

    @Override
    public Optional<Reply> beforeSmallTalk(Turn turn) {
        return rules().follow(turn).or(rules()::passOver);
    }

    @Override
    public boolean isClosed() {
        return now.pending() == Move.CLOSE && now.progress().solved();
    }

    /// The hint itself is an event of the round, which [Narrator#hint] puts into words.
    @Override
    public Optional<Reply> nextHint() {
        return hasHint() ? Optional.of(Reply.of(Move.HINT, "")) : Optional.empty();
    }

    private boolean hasHint() {
        return now.progress().hasHintsLeft() && !now.progress().solved();
    }

    @Override
    public Reply noHint() {
        return Reply.of(
                Move.ANSWER,
                "I don't have a hint for that. Take the smallest example, and talk me through it by hand.");
    }

    @Override
    public Reply byRule(Turn turn) {
        return rules().reply();
    }

    private BuiltInInterviewer rules() {
        return new BuiltInInterviewer(now, facts, message(), new HintOffers(this));
    }

    @Override
    public TurnResult conclude(Reply reply, Turn turn, String failure) {
        // A model may hear a plan where the wording shows none.
        boolean plan = heard.plan()
                || (adopt(turn).isPresent()
                        && message().explains()
                        && !now.progress().planned());
        List<Observation> observations = new ArrayList<>();
        if (plan) {
            observations.add(new Observation.Plan());
        }
        if (heard.claims()) {
            observations.add(new Observation.Complexity(heard.claimed()));
        }
        Intent intent = isApproach(plan, reply) ? Intent.APPROACH : intent();
        return new TurnResult(
                new Hearing(message().text(), false, intent, observations),
                reply.withAnswer(now.brief().answers(reply.factNumbers())),
                failure);
    }

    /// The first explanation counts even if it isn't worded like a plan, because only a reader can tell.
    private boolean isApproach(boolean plan, Reply reply) {
        boolean isFirst = !now.progress().explained()
                && message().explains()
                && reply.facts().isEmpty();
        // After a verdict, only a plan for better code is an approach.
        boolean improves =
                heard.claims() && plan && (message().describesPlan() || now.pending() != Move.ASK_FINAL_COMPLEXITY);
        return isFirst || improves || (!now.progress().solved() && (heard.claims() || plan));
    }

    private Intent intent() {
        if (now.pending() == Move.FOLLOW_UP) {
            return Intent.FOLLOW_UP;
        }
        if (message().explains() || now.pending() == Move.PROBE || now.pending() == Move.REVIEW) {
            return now.progress().solved() ? Intent.EXPLANATION : Intent.REMARK;
        }
        return switch (message().act()) {
            case QUESTION, MAY_CHANGE_INPUT -> Intent.QUESTION;
            case STUCK, ASK_HINT -> Intent.STUCK;
            default -> Intent.ASIDE;
        };
    }

    /// Reports a slow check, tells the time, or offers help.
    @Override
    public Optional<Reply> interjection(Optional<Reply> clock) {
        if (now.pending() == Move.READ_WORK) {
            return Optional.of(new WorkDiscussion(now).review()).filter(reply -> reply.move() != Move.READ_WORK);
        }
        if (now.pending() == Move.CLOSE) {
            return Optional.empty();
        }
        boolean mayOffer = now.pending() != Move.OFFER_HINT && hasHint() && left().isPositive();
        if (clock.isEmpty() && mayOffer && quiet.compareTo(QUIET_MAX) >= 0) {
            return Optional.of(Reply.of(Move.OFFER_HINT, "You've been quiet for a while. Would you like a hint?"));
        }
        return clock;
    }
}
