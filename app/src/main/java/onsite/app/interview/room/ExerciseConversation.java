package onsite.app.interview.room;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import onsite.app.interview.conversation.CodingStage;
import onsite.app.interview.conversation.InterviewConversation;
import onsite.app.interview.mock.CandidateWork;
import onsite.app.interview.mock.CodeSnapshots;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.platform.answers.QuestionAnswers;
import onsite.app.platform.rounds.Conversation;
import onsite.app.platform.rounds.ConversationLine;
import onsite.app.platform.rounds.InterviewerReply;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.interviewer.Brief;
import onsite.interviewer.Intent;
import onsite.interviewer.Interviewer;
import onsite.interviewer.Move;
import onsite.interviewer.Narrator;
import onsite.interviewer.Probes;
import onsite.interviewer.Reply;
import onsite.interviewer.WorkCheck;
import onsite.localmodels.questions.StatementSentenceAnswers;
import org.jspecify.annotations.Nullable;

/// A conversation that's stored among the round's own events. The candidate's buttons and a model's tools both end
/// here, so help counts the same either way. Use it on one thread.
final class ExerciseConversation implements Conversation {
    private static final Duration JUDGE_PATIENCE = Duration.ofSeconds(30);
    private static final int CHECKS_MAX = 2;

    private final MockUserContext mock;
    private final RoundState round;
    private final RoundExerciseState item;
    private @Nullable InterviewConversation said;

    ExerciseConversation(MockUserContext mock, RoundState round, RoundExerciseState item) {
        this.mock = mock;
        this.round = round;
        this.item = item;
    }

    MockUserContext mock() {
        return mock;
    }

    RoundState round() {
        return round;
    }

    RoundExerciseState item() {
        return item;
    }

    InterviewConversation said() {
        if (said == null) {
            said = InterviewConversation.of(mock, round, item);
        }
        return said;
    }

    CandidateWork work() {
        return new CandidateWork(mock, round, item);
    }

    Optional<Brief> brief() {
        return mock.brief(round, item);
    }

    @Override
    public List<ConversationLine> lines() {
        return said().lines();
    }

    @Override
    public List<String> failuresAfter(ConversationLine line) {
        int index = lines().indexOf(line);
        int next = index + 1 < lines().size() ? lines().get(index + 1).seq() : Integer.MAX_VALUE;
        return new TreeMap<>(item.replies())
                .subMap(line.seq(), next).values().stream()
                        .map(InterviewerReply::failure)
                        .filter(failure -> !failure.isEmpty())
                        .distinct()
                        .toList();
    }

    private Optional<Integer> latestTurnSeq() {
        return item.replies().keySet().stream()
                .filter(seq -> item.reply(seq).isModels())
                .max(Integer::compare);
    }

    @Override
    public Optional<Turn> latestTurn() {
        return latestTurnSeq()
                .map(item::reply)
                .map(reply ->
                        new Turn(reply.model(), reply.said().map(Reply::words).orElse(""), reply.failure()));
    }

    @Override
    public Mark mark() {
        int latest = item.said().stream().mapToInt(RoundExerciseState.Said::seq).reduce(item.latestSeq(), Math::max);
        return new Mark(latest + 1, work().judged().size());
    }

    @Override
    public boolean hasNews() {
        return hasMessageFrom(latestTurnSeq().orElse(0)) || hasNewVerdict();
    }

    @Override
    public boolean hasNewsSince(Mark mark) {
        return hasMessageFrom(mark.events()) || work().judged().size() != mark.verdicts();
    }

    private boolean hasMessageFrom(int seq) {
        return item.asked().stream()
                .anyMatch(message -> message.seq() >= seq && !message.text().isEmpty());
    }

    /// A verdict's line has the number of its submission's event, and a model may speak between the two.
    boolean hasNewVerdict() {
        int turn = latestTurnSeq().orElse(-1);
        if (lines().stream().anyMatch(line -> followsVerdict(line) && line.seq() >= turn)) {
            return true;
        }
        List<CandidateWork.Judged> judged = work().judged();
        if (turn < 0 || judged.isEmpty()) {
            return false;
        }
        Instant spoke =
                new MockEventLog(mock.user().journal()).of(round.id()).get(turn).at();
        return judged.getLast().judgedAt().isAfter(spoke);
    }

    /// Whether it announces a verdict, or the stage that one has opened.
    private static boolean followsVerdict(ConversationLine line) {
        return line.id().startsWith("on-") || line.id().startsWith("opening-");
    }

    @Override
    public void hear(String text, boolean transcribed) {
        Intent intent = Intent.REMARK;
        if (brief().isEmpty()) {
            intent = said().isIntroducing() ? Intent.ASIDE : Intent.ANSWER;
        }
        add(MockEvent.Asked.typed(item.index(), text, intent, Optional.of(InterviewerReply.listening(transcribed))));
        if (item.isProblem() && work().hasStarted()) {
            reach(CodingStage.CODE);
        }
    }

    @Override
    public boolean withdraw(int line) {
        boolean isLatest =
                item.latestAsked().filter(message -> message.seq() == line).isPresent();
        if (isLatest) {
            mock.sessions().add(round, new MockEvent.Withdrawn(item.index(), line));
        }
        return isLatest;
    }

    @Override
    public void say(Reply reply) {
        add(new MockEvent.Said(item.index(), "", Optional.of(InterviewerReply.of(reply))));
        if (item.isProblem()) {
            CodingStage.after(reply.move()).ifPresent(this::reach);
        }
    }

    @Override
    public void store(Turn turn, Mark seen) {
        if (turn.failure().isEmpty()) {
            say(Reply.of(turn.words().isEmpty() ? Move.LISTEN : Move.SPEAK, turn.words())
                    .by(turn.model()));
        } else {
            add(new MockEvent.Said(item.index(), "", Optional.of(InterviewerReply.failed(turn.failure()))));
        }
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

    @Override
    public List<PreparedQuestion> questions() {
        return brief().stream()
                .flatMap(brief -> brief.facts().entrySet().stream())
                .filter(fact -> !StatementSentenceAnswers.isQuote(fact.getKey()) && !item.hasAsked(fact.getKey()))
                .map(fact -> new PreparedQuestion(
                        String.valueOf(fact.getKey()),
                        fact.getValue().question(),
                        fact.getValue().question() + " "
                                + String.join(" ", fact.getValue().phrasings())))
                .toList();
    }

    @Override
    public boolean isBrowsing() {
        return !item.asked().isEmpty() && item.asked().getLast().text().isEmpty();
    }

    @Override
    public boolean answer(String question) {
        Optional<Brief> brief = brief();
        Optional<Integer> fact = brief.stream()
                .flatMap(it -> it.facts().keySet().stream())
                .filter(number -> String.valueOf(number).equals(question))
                .findFirst();
        fact.ifPresent(number -> answer(brief.orElseThrow(), number));
        return fact.isPresent();
    }

    private void answer(Brief brief, int fact) {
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

    /// The next prepared question, or the end of the introduction.
    @Override
    public Optional<Reply> nextProbe() {
        if (said().isIntroducing()) {
            return Optional.of(Reply.of(Move.OPEN, ""));
        }
        return brief().map(this::probes)
                .or(() -> mock.question(item)
                        .map(question -> Probes.afterAnswer(
                                question.followUps(), QuestionAnswers.probes(question), round.hasAnother(item))))
                .flatMap(probes -> probes.next(said().transcript()));
    }

    private Probes probes(Brief brief) {
        if (mock.ownPage(item).isPresent()) {
            return Probes.alongsideWork(brief);
        }
        return work().isSolved()
                ? Probes.afterWork(brief, round.hasAnother(item))
                : Probes.duringWork(brief, work().hasStarted());
    }

    Optional<Integer> nextHint() {
        return brief().flatMap(brief -> brief.nextHint(item::hasHint));
    }

    @Override
    public boolean hasHint() {
        return nextHint().isPresent();
    }

    @Override
    public int hintsGiven() {
        return item.hints().size();
    }

    @Override
    public void giveHint() {
        nextHint().ifPresent(hint -> giveHint(hint, false));
    }

    /// @param offered whether the interviewer decided on it, and not the candidate
    void giveHint(int hint, boolean offered) {
        mock.sessions().add(round, new MockEvent.Hint(item.index(), OptionalInt.of(hint), offered));
    }

    @Override
    public Optional<Interviewer> interviewer(Setting setting) {
        return new ExerciseBriefing(this).interviewer(setting);
    }

    /// Whether the judge can try a draft. An exercise on a page of its own runs its own tests.
    boolean canCheck() {
        return mock.ownPage(item).isEmpty() && brief().isPresent();
    }

    /// Blocks while the judge tries the draft. That isn't a submission. The result is always about the latest draft.
    WorkCheck check() {
        // The judge may be busy with an earlier draft, and the candidate may go on typing.
        for (int tries = 0; tries < CHECKS_MAX; tries++) {
            CodeSnapshots.Code code = work().snapshot();
            WorkCheck result = work().check(JUDGE_PATIENCE);
            if (!(result instanceof WorkCheck.Running) && code.equals(work().snapshot())) {
                return result;
            }
        }
        return new WorkCheck.Running();
    }

    /// Ends the introduction, opens the round's next exercise, or closes the round's last.
    void moveOn() {
        if (said().isIntroducing()) {
            say(Reply.of(Move.OPEN, ""));
        } else if (round.hasAnother(item)) {
            mock.sessions().add(round, new MockEvent.Moved(item.index() + 1));
        } else if (!said().isExhausted()) {
            say(Narrator.closing(false));
        }
    }
}
