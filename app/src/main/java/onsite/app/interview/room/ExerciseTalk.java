package onsite.app.interview.room;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import onsite.app.interview.conversation.CodingStage;
import onsite.app.interview.conversation.InterviewConversation;
import onsite.app.interview.mock.CandidateWork;
import onsite.app.interview.mock.CodeSnapshots;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.interview.mock.RoundExerciseRequest;
import onsite.app.platform.answers.QuestionAnswers;
import onsite.app.platform.modelclient.InterviewerSeat;
import onsite.app.platform.rounds.InterviewerReply;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.interviewer.Brief;
import onsite.interviewer.Intent;
import onsite.interviewer.Move;
import onsite.interviewer.Narrator;
import onsite.interviewer.Probes;
import onsite.interviewer.Reply;
import onsite.interviewer.WorkCheck;

/// What can be said and done in the conversation about one exercise. The candidate's buttons and a model's tools both
/// end here, so help counts the same either way.
record ExerciseTalk(MockUserContext mock, RoundState round, RoundExerciseState item) {
    private static final Duration JUDGE_PATIENCE = Duration.ofSeconds(30);

    /// @param messages their sequence numbers
    record Input(List<Integer> messages, int verdicts) {}

    static ExerciseTalk of(RoundExerciseRequest request) {
        return new ExerciseTalk(request.mock(), request.round(), request.item());
    }

    /// After the events since; empty once the round is over, or has moved to another exercise.
    Optional<ExerciseTalk> reloaded() {
        MockUserContext fresh = mock.mocks().user(mock.app().user(mock.user().person()));
        return fresh.sessions()
                .round(round.id())
                .filter(now -> !now.ended() && now.item() == item.index())
                .flatMap(now -> now.current().map(current -> new ExerciseTalk(fresh, now, current)));
    }

    /// Whether the interviewer has spoken or moved on since this was read.
    boolean isStale() {
        return reloaded()
                .filter(now -> now.item.said().size() == item.said().size())
                .isEmpty();
    }

    /// Identifies the candidate's messages and verdicts so far.
    Input input() {
        List<Integer> messages = item.asked().stream()
                .filter(message -> !message.text().isEmpty())
                .map(RoundExerciseState.Asked::seq)
                .toList();
        return new Input(messages, work().judged().size());
    }

    InterviewerSeat seat() {
        return new InterviewerSeat(mock.app().model(mock.user()), round.subject(), round.conversation(item.index()));
    }

    InterviewConversation conversation() {
        return InterviewConversation.of(mock, round, item);
    }

    CandidateWork work() {
        return new CandidateWork(mock, round, item);
    }

    Optional<Brief> brief() {
        return mock.brief(round, item);
    }

    /// On the round's clock; negative in overtime.
    Duration left() {
        return Duration.ofMinutes(round.plan().minutes())
                .minus(round.used(mock.app().now()));
    }

    /// Stores a message. Nothing reads its words.
    void hear(String text, boolean transcribed) {
        Intent intent = Intent.REMARK;
        if (brief().isEmpty()) {
            intent = conversation().isIntroducing() ? Intent.ASIDE : Intent.ANSWER;
        }
        add(MockEvent.Asked.typed(item.index(), text, intent, Optional.of(InterviewerReply.listening(transcribed))));
        if (item.isProblem() && work().hasStarted()) {
            reach(CodingStage.CODE);
        }
    }

    /// Gives the prepared answer to a question that the candidate picked.
    void answer(Brief brief, int fact) {
        List<Integer> facts = List.of(fact);
        Reply reply = Reply.of(Move.ANSWER, "").withFacts(facts).withAnswer(brief.answers(facts));
        add(new MockEvent.Asked(
                item.index(),
                "",
                OptionalInt.of(fact),
                Optional.empty(),
                Optional.empty(),
                Optional.of(InterviewerReply.of(reply))));
    }

    void say(Reply reply) {
        add(new MockEvent.Said(item.index(), "", Optional.of(InterviewerReply.of(reply))));
        CodingStage.after(reply.move()).filter(_ -> item.isProblem()).ifPresent(this::reach);
    }

    /// @param words empty if the model kept quiet
    void sayAs(String model, String words) {
        say(Reply.of(words.isEmpty() ? Move.LISTEN : Move.SPEAK, words).by(model));
    }

    void fail(String sentence) {
        add(new MockEvent.Said(item.index(), "", Optional.of(InterviewerReply.failed(sentence))));
    }

    /// Stores the event, and the code at that moment.
    private void add(MockEvent event) {
        CodeSnapshots.Code code = work().snapshot();
        int seq = mock.sessions().add(round, event);
        new CodeSnapshots(mock.user().journal())
                .keep(round.conversation(item.index()), seq, code, mock.app().now());
    }

    private void reach(CodingStage stage) {
        if (item.stage() < stage.index()
                && stage.index() < mock.mocks().stages(round, item).size()) {
            mock.sessions().add(round, new MockEvent.Stage(item.index(), stage.index()));
        }
    }

    Optional<Integer> nextHint() {
        return brief().flatMap(brief -> brief.nextHint(item::hasHint));
    }

    /// @param offered whether the interviewer decided on it, and not the candidate
    void giveHint(int hint, boolean offered) {
        mock.sessions().add(round, new MockEvent.Hint(item.index(), OptionalInt.of(hint), offered));
    }

    /// Whether the judge can try a draft. An exercise on a page of its own runs its own tests.
    boolean canCheck() {
        return brief().isPresent() && mock.ownPage(item).isEmpty();
    }

    /// Blocks while the judge tries the draft. That isn't a submission.
    WorkCheck check() {
        WorkCheck first = work().check(JUDGE_PATIENCE);
        // The judge may have been busy with an earlier draft.
        return first instanceof WorkCheck.Running ? work().check(JUDGE_PATIENCE) : first;
    }

    /// The next prepared question, or the end of the introduction.
    Optional<Reply> nextProbe() {
        InterviewConversation conversation = conversation();
        if (conversation.isIntroducing()) {
            return Optional.of(Reply.of(Move.OPEN, ""));
        }
        return brief().map(this::probes)
                .or(() -> mock.question(item)
                        .map(question -> Probes.afterAnswer(
                                question.followUps(), QuestionAnswers.probes(question), round.hasAnother(item))))
                .flatMap(probes -> probes.next(conversation.transcript()));
    }

    private Probes probes(Brief brief) {
        if (mock.ownPage(item).isPresent()) {
            return Probes.alongsideWork(brief);
        }
        return work().isSolved()
                ? Probes.afterWork(brief, round.hasAnother(item))
                : Probes.duringWork(brief, work().hasStarted());
    }

    /// Ends the introduction, opens the round's next exercise, or closes the round's last.
    void moveOn() {
        if (conversation().isIntroducing()) {
            say(Reply.of(Move.OPEN, ""));
        } else if (round.hasAnother(item)) {
            mock.sessions().add(round, new MockEvent.Moved(item.index() + 1));
        } else if (!conversation().isExhausted()) {
            say(Narrator.closing(false));
        }
    }
}
