package onsite.app.interview.conversation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Stream;
import onsite.app.interview.mock.CandidateWork;
import onsite.app.interview.mock.CodeSnapshots;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.interview.mock.RoundExerciseRequest;
import onsite.app.platform.modelclient.ModelTurns;
import onsite.app.platform.rounds.InterviewerReply;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.exercise.ExerciseId;
import onsite.interviewer.Brief;
import onsite.interviewer.CandidateMessage;
import onsite.interviewer.Costs;
import onsite.interviewer.Hearing;
import onsite.interviewer.Intent;
import onsite.interviewer.InterviewPolicy;
import onsite.interviewer.Line;
import onsite.interviewer.Move;
import onsite.interviewer.Narrator;
import onsite.interviewer.Observation;
import onsite.interviewer.QuestionPolicy;
import onsite.interviewer.Reply;
import onsite.interviewer.Situation;
import onsite.interviewer.TurnLoop;
import onsite.interviewer.TurnResult;
import onsite.interviewer.Utterance;
import onsite.interviewer.WorkMessage;
import onsite.interviewer.WorkPolicy;

/// Has the interviewer of a mock round take one turn, and stores it. A reply blocks until the model has answered, if
/// there is one.
public final class InterviewerTurn {
    private final RoundExerciseRequest request;
    private final MockUserContext mock;
    private final RoundState round;
    private final RoundExerciseState item;
    private final Situations situations;
    private final CandidateWork work;

    /// The candidate types on while a model thinks.
    private final CodeSnapshots.Code code;

    public InterviewerTurn(RoundExerciseRequest request) {
        this.request = request;
        this.mock = request.mock();
        this.round = request.round();
        this.item = request.item();
        this.situations = new Situations(mock, round, item);
        this.work = new CandidateWork(mock, round, item);
        this.code = work.snapshot();
    }

    /// For an exercise that has a script.
    public void replyTo(CandidateMessage message) {
        // An app always sends this field, if only empty.
        boolean relayed = request.context().formParam("turn") != null;
        replyTo(now -> relayed ? WorkMessage.of(message, now).relayed() : WorkMessage.of(message, now));
    }

    /// For a message whose claims come in fields of their own.
    public void replyTo(WorkMessage message) {
        replyTo(_ -> message);
    }

    private void replyTo(Function<Situation, WorkMessage> message) {
        Brief brief = request.brief();
        Situation now = situations.ofWork(brief);
        var policy = WorkPolicy.hearing(now, situations.facts(brief), message.apply(now), mock.hasInterviewer(round));
        store(loop(policy).reply());
    }

    /// For a question round.
    public void hear(Utterance said) {
        store(loop(new QuestionPolicy(situations.ofQuestion(request.question()), said))
                .reply());
    }

    /// Speaks up if there's a reason to.
    ///
    /// @param quiet whether the candidate has stopped speaking
    /// @return whether it did
    public boolean interject(boolean quiet) {
        if (round.paused() || mock.hasInterviewer(round)) {
            return false;
        }
        Optional<TurnResult> turn = waiting().flatMap(policy -> loop(policy).interject(quiet));
        // The candidate, or another tab, may have spoken while the judge or the model worked.
        if (turn.isEmpty() || request.reloaded().item().hasTalkedSince(item)) {
            return false;
        }
        if (turn.get().heard().replacesUnfinished()) {
            store(turn.get());
        } else {
            say(turn.get().reply());
        }
        return true;
    }

    private Optional<InterviewPolicy> waiting() {
        Optional<Brief> brief = mock.brief(round, item);
        if (brief.isEmpty()) {
            return mock.question(item)
                    .map(question -> new QuestionPolicy(situations.ofQuestion(question), Utterance.PAUSE));
        }
        // Every event restarts the round's clock.
        Instant active = Stream.concat(round.runningSince().stream(), work.editedAt().stream())
                .max(Instant::compareTo)
                .orElseThrow();
        Duration quiet = Duration.between(active, mock.app().now());
        return Optional.of(WorkPolicy.waiting(situations.ofWork(brief.get()), situations.facts(brief.get()), quiet));
    }

    private TurnLoop loop(InterviewPolicy policy) {
        List<Duration> failureAges = item.replies().entrySet().stream()
                .filter(each -> !each.getValue().failure().isEmpty())
                .map(each -> item.used().minus(item.at(each.getKey())))
                .toList();
        TurnLoop.Model model = ModelTurns.of(
                request.context(), mock.app().model(mock.user()), round.subject(), policy.message(), failureAges);
        return new TurnLoop(policy, asked -> model.decide(() -> asked.get().withTranscribed(transcribed(policy))));
    }

    private boolean isSpoken() {
        return request.context().formParam("spoken") != null;
    }

    /// The candidate's messages that came from speech recognition, including the new one.
    private List<String> transcribed(InterviewPolicy policy) {
        List<String> messages =
                new ArrayList<>(isSpoken() ? List.of(policy.message().text()) : List.of());
        item.asked().stream()
                .filter(each -> item.reply(each.seq()).transcribed())
                .forEach(each -> messages.add(each.text()));
        item.approaches().stream()
                .filter(each -> item.reply(each.seq()).transcribed())
                .forEach(each -> messages.add(each.text()));
        return messages;
    }

    /// Answers a question that the candidate picked from the suggestions.
    public void answer(int fact) {
        List<Integer> facts = List.of(fact);
        Reply reply = Reply.of(Move.ANSWER, "")
                .withFacts(facts)
                .withAnswer(request.brief().answers(facts));
        add(new MockEvent.Asked(
                item.index(),
                "",
                OptionalInt.of(fact),
                Optional.empty(),
                Optional.empty(),
                stored(TurnResult.unprompted(reply))));
    }

    public void askForApproach() {
        if (latest().move() != Move.ASK_APPROACH) {
            say(Narrator.askForApproach(item.plan().traced()));
        }
    }

    public void askForTest() {
        if (!latest().topic().equals(Narrator.OWN_TEST)) {
            say(Narrator.askForTest(item.plan().traced()));
        }
    }

    private Line latest() {
        return InterviewConversation.of(mock, round, item).transcript().latest();
    }

    private void store(TurnResult turn) {
        Hearing heard = turn.heard();
        Costs claimed = heard.all(Observation.Complexity.class).stream()
                .map(Observation.Complexity::costs)
                .reduce(Costs.NONE, Costs::updatedBy);
        // A friend takes their own notes, and a question round has none.
        boolean observes = !mock.isWithFriend(round) && !item.exercise().is(ExerciseId.QUESTION);
        Optional<InterviewerReply> reply = stored(turn)
                .map(it -> observes ? it.observing(new ObservationRecorder(request).of(heard)) : it)
                .map(it -> isSpoken() || heard.replacesUnfinished() ? it.toSpeech() : it);
        if (heard.intent() == Intent.APPROACH) {
            add(new MockEvent.Approach(item.index(), heard.text(), claimed, reply));
        } else {
            add(MockEvent.Asked.typed(item.index(), heard.text(), heard.intent(), reply));
            if (!observes && !claimed.equals(Costs.NONE)) {
                request.add(new MockEvent.Complexity(item.index(), item.stated().updatedBy(claimed)));
            }
        }
        if (heard.replacesUnfinished()) {
            request.add(new MockEvent.Withdrawn(item.index(), item.latestSeq()));
        }
        if (!heard.all(Observation.Confirmation.class).isEmpty()) {
            request.add(new MockEvent.Confirmed(item.index(), item.latestSeq()));
        }
        follow(turn.reply());
        if (!heard.all(Observation.MoveOn.class).isEmpty()) {
            request.add(new MockEvent.Moved(item.index() + 1));
        }
    }

    private void say(Reply reply) {
        add(new MockEvent.Said(item.index(), reply.words(), stored(TurnResult.unprompted(reply))));
        follow(reply);
    }

    private static Optional<InterviewerReply> stored(TurnResult turn) {
        return Optional.of(InterviewerReply.of(turn));
    }

    /// Stores the turn's event, and the code at that moment.
    private void add(MockEvent event) {
        int seq = mock.sessions().add(round, event);
        new CodeSnapshots(mock.user().journal())
                .keep(round.conversation(item.index()), seq, code, mock.app().now());
    }

    /// Gives the hint, or moves to the stage, that a reply calls for.
    private void follow(Reply reply) {
        if (reply.move() == Move.HINT) {
            request.brief()
                    .nextHint(item::hasHint)
                    .ifPresent(hint -> request.add(new MockEvent.Hint(item.index(), OptionalInt.of(hint), true)));
        }
        if (!item.isProblem()) {
            return;
        }
        // A friend says "go ahead" on the call.
        boolean sentToWork = mock.hasInterviewer(round)
                && request.reloaded().item().approach().isPresent();
        int stage = CodingStage.after(sentToWork ? Move.GO_AHEAD : reply.move())
                .map(CodingStage::index)
                .orElse(0);
        if (item.stage() < stage && stage < mock.mocks().stages(round, item).size()) {
            request.add(new MockEvent.Stage(item.index(), stage));
        }
    }
}
