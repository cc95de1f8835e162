package onsite.interviewer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.rubrics.Turn;
import onsite.rubrics.TurnRequest;

/// Conducts a round in which the candidate builds or fixes something.
public final class WorkPolicy implements InterviewPolicy {
    private static final Duration QUIET_MAX = Duration.ofMinutes(4);

    /// After these, the candidate is on their own for a while, so it's a good moment to check the proposals.
    private static final Set<Move> PAUSES = Set.of(Move.GO_AHEAD, Move.ASK_TO_SUBMIT, Move.CLOSE);

    private final Situation before;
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
        this.before = before;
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
        if (withFriend) {
            return Optional.of(Reply.SILENCE.withFacts(facts.askedFor(message())));
        }
        if (confirms()) {
            return Optional.of(Reply.of(Move.ANSWER, "Thanks."));
        }
        if (message().act() == DialogueAct.NO && isCheckingProposals()) {
            return Optional.of(Reply.of(Move.ANSWER, "Sorry. Tell me again, or change it under “What I heard.”"));
        }
        return message().agrees() ? facts.confirmGuess(transcript().latest()) : Optional.empty();
    }

    private boolean isCheckingProposals() {
        return Observations.isSaidBack(transcript().latest())
                && now.progress().observed().hasProposals();
    }

    private boolean confirms() {
        boolean agrees = message().act() == DialogueAct.YES
                || (message().isTerse() && message().has("consent"));
        return !withFriend
                && agrees
                && message().claim().isEmpty()
                && !message().text().contains("?")
                && isCheckingProposals();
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
        return turn.movesOn() ? Optional.empty() : new ModelInterviewer(now).reply(turn, message());
    }

    @Override
    public Optional<Reply> beforeSmallTalk(Turn turn) {
        if (movesOn(turn)) {
            return Optional.of(new WorkDiscussion(now).moveOn(message()).withFacts(turn.facts()));
        }
        return rules().passOver().or(this::closingQuestion);
    }

    private boolean movesOn(Turn turn) {
        return turn.movesOn()
                || (message().act() == DialogueAct.MOVE_ON && adopt(turn).isEmpty());
    }

    /// The rules can't tell a question about the solution from one about the job.
    private Optional<Reply> closingQuestion() {
        boolean asks = message().text().contains("?") && message().act() != DialogueAct.ASK_TIME_LEFT;
        return isClosed() && asks
                ? Optional.of(Reply.of(
                        Move.ANSWER,
                        "I can't answer that here. The debrief goes over the problem, and since I'm only a practice"
                                + " interviewer, save questions about the team for the real one."))
                : Optional.empty();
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
        if (restatesComplexity()) {
            return new WorkDiscussion(now).acknowledgeComplexity(message());
        }
        Reply reply = rules().reply();
        if (heard.dryRun(before).isPresent() && (reply.move() == Move.LISTEN || now.pending() == Move.ASK_TO_SUBMIT)) {
            return Reply.of(Move.ANSWER, "Thanks for walking me through it.").withFacts(reply.facts());
        }
        return reply;
    }

    /// A complexity from a form is about the code, even while a follow-up is open.
    private boolean restatesComplexity() {
        return heard.source() == Evidence.Source.CONFIRMED && !heard.plan() && now.pending() == Move.FOLLOW_UP;
    }

    private BuiltInInterviewer rules() {
        return new BuiltInInterviewer(now, facts, message(), new HintOffers(this));
    }

    @Override
    public TurnResult conclude(Reply reply, Turn turn, String failure) {
        List<Observation> noted = new ModelObservations(before, message().text()).of(turn);
        // A model that takes no notes may still hear a plan where the wording shows none.
        boolean takesNotes = !turn.heard().isEmpty() || (turn.examined() && heard.source() == Evidence.Source.PROPOSED);
        boolean plan = heard.plan()
                || (!takesNotes
                        && adopt(turn).isPresent()
                        && message().explains()
                        && !now.progress().planned());
        Stream<Observation> proposed = heard.observations(plan, !takesNotes && mayBePlan(reply), before).stream()
                .filter(read -> noted.stream().noneMatch(note -> isAboutTheSame(note, read)));
        List<Observation> observations = Stream.concat(noted.stream(), proposed)
                .filter(each -> withFriend
                        || heard.source() == Evidence.Source.CONFIRMED
                        || now.progress().observed().isNews(each))
                .collect(Collectors.toCollection(ArrayList::new));

        Reply full = reply.withAnswer(now.brief().answers(reply.factNumbers()));
        boolean isDryRun = observations.stream().anyMatch(Observation.DryRun.class::isInstance);
        if (!withFriend
                && (PAUSES.contains(reply.move()) || (isDryRun && reply.move().isAside()))) {
            full = now.progress().observed().with(observations).sayBack(full, transcript());
        }
        if (confirms()) {
            observations.add(new Observation.Confirmation());
        }
        if (movesOn(turn) && reply.move() == Move.CLOSE && now.hasAnother()) {
            observations.add(new Observation.MoveOn());
        }
        boolean isPlan = plan || noted.stream().anyMatch(Observation.Plan.class::isInstance);
        Intent intent = isApproach(isPlan, reply) ? Intent.APPROACH : intent(turn);
        return new TurnResult(new Hearing(message().text(), false, intent, observations), full, failure);
    }

    /// The rules miss many a plan, so they propose any explanation until they've heard one.
    private boolean mayBePlan(Reply reply) {
        return !now.progress().planned()
                && heard.source() != Evidence.Source.CONFIRMED
                && message().explains()
                && message().isSentence()
                && !message().isOnlyAboutCosts()
                && !message().isTentative()
                && reply.facts().isEmpty()
                && heard.dryRun(before).isEmpty();
    }

    private static boolean isAboutTheSame(Observation one, Observation other) {
        if (one instanceof Observation.Complexity first && other instanceof Observation.Complexity second) {
            return first.costs().time().isEmpty() == second.costs().time().isEmpty();
        }
        return one.getClass().equals(other.getClass());
    }

    /// The first explanation counts even if it isn't worded like a plan, because only a reader can tell.
    private boolean isApproach(boolean plan, Reply reply) {
        boolean isFirst = !now.progress().explained()
                && (plan || (message().explains() && reply.facts().isEmpty()));
        // After a verdict, only a plan for better code is an approach.
        boolean improves =
                heard.claims() && plan && (message().describesPlan() || now.pending() != Move.ASK_FINAL_COMPLEXITY);
        return isFirst || improves || (!now.progress().solved() && (heard.claims() || plan));
    }

    private Intent intent(Turn turn) {
        if (confirms()) {
            return Intent.ASIDE;
        }
        if (movesOn(turn)
                && now.isReviewing()
                && now.progress().solved()
                && message().isTerse()) {
            return Intent.GIVING_UP;
        }
        if (now.pending() == Move.FOLLOW_UP && !restatesComplexity()) {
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
            return Optional.of(new WorkDiscussion(now).review())
                    .filter(reply -> reply.move() != Move.READ_WORK)
                    .map(reply -> PAUSES.contains(reply.move())
                            ? now.progress().observed().sayBack(reply, transcript())
                            : reply);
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
