package onsite.app.interview.conversation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.app.interview.mock.CandidateWork;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.interview.mock.QuestionView;
import onsite.app.platform.registry.ExerciseStage;
import onsite.app.platform.rounds.CandidateTestChecker;
import onsite.app.platform.rounds.ConversationLine;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.coach.evidence.ExpectedTime;
import onsite.coach.mock.CodingEvidence.Tested;
import onsite.exercise.interview.RoundType;
import onsite.interviewer.Brief;
import onsite.interviewer.Intent;
import onsite.interviewer.Line;
import onsite.interviewer.Move;
import onsite.interviewer.Narrator;
import onsite.interviewer.Reply;
import onsite.interviewer.SaidLine;

/// Finds what the interviewer has yet to say about an exercise: its opening, and the hints, tests and verdicts since.
/// Each line has an id, and is only said once.
final class RoundNarration {
    private static final String OPENING = "opening";
    private static final String INTRODUCTION = "introduction";

    private final MockUserContext mock;
    private final RoundState round;
    private final RoundExerciseState item;
    private final CandidateWork work;
    private final List<ConversationLine> lines;
    private final List<SaidLine> added = new ArrayList<>();

    /// @param said the lines so far
    RoundNarration(MockUserContext mock, RoundState round, RoundExerciseState item, List<ConversationLine> said) {
        this.mock = mock;
        this.round = round;
        this.item = item;
        this.work = new CandidateWork(mock, round, item);
        this.lines = new ArrayList<>(said);
    }

    /// In the order in which they're said.
    List<SaidLine> due() {
        Optional<Brief> brief = mock.brief(round, item);
        if (brief.isPresent()) {
            openScript(brief.get());
            verdicts(brief.get());
        } else {
            introduce();
        }
        return List.copyOf(added);
    }

    private boolean has(String id) {
        return lines.stream().anyMatch(line -> line.id().equals(id));
    }

    private void say(SaidLine line) {
        if (!has(line.id())) {
            added.add(line);
            lines.add(ConversationLine.of(line));
        }
    }

    private void openScript(Brief brief) {
        if (!has(OPENING)) {
            announcement(0).ifPresent(this::say);
            say(SaidLine.scripted(0, OPENING, Narrator.opening(briefOf(1, brief)))
                    .asAside());
        }
        item.hints().forEach(this::hint);
        mock.problem(item)
                .ifPresent(problem -> tests(
                        new CandidateTestChecker(problem, item, mock.sessions().scores()::judgement)));
    }

    private Brief briefOf(int stage, Brief current) {
        return item.isProblem() ? current : mock.brief(round, item, stage).orElse(current);
    }

    private Optional<SaidLine> announcement(int after) {
        int all = round.gradedItems().size();
        if (all == 1 && !round.isExtra(item)) {
            return Optional.empty();
        }
        Duration share = Duration.ofMinutes(item.plan().minutes());
        long minutes = mock.problem(item)
                .map(problem -> ExpectedTime.minutesWithin(problem.difficulty(), share))
                .orElse(share.toMinutes());
        Reply reply = round.isExtra(item) ? Narrator.extraProblem() : Narrator.announcement(item.index(), all, minutes);
        return Optional.of(SaidLine.scripted(after, "announcement", reply).asAside());
    }

    private void hint(RoundExerciseState.Hint hint) {
        String id = "hint-" + hint.index();
        Optional<String> words = has(id) ? Optional.empty() : work.find(Brief::hints, hint.index());
        if (words.isEmpty()) {
            return;
        }
        if (!hint.given()) {
            say(SaidLine.plain(hint.seq(), "said-" + hint.seq(), Line.candidate("Could you give me a hint?"))
                    .asAside());
        }
        say(SaidLine.scripted(hint.seq(), id, Narrator.hint(words.get())).asAside());
    }

    private void tests(CandidateTestChecker tests) {
        for (RoundExerciseState.OwnTest test : item.tests()) {
            int run = item.runs().stream()
                    .map(RoundExerciseState.Sent::seq)
                    .filter(seq -> seq > test.seq() && tests.of(test, seq) != Tested.NOT_RUN)
                    .findFirst()
                    .orElse(test.seq());
            Tested tested = tests.of(test, run);
            String id = "test-" + test.seq();
            if (tested == Tested.EXAMPLE) {
                say(SaidLine.scripted(test.seq(), id, Narrator.testIsExample()).asAside());
            } else if (tested == Tested.WRONG) {
                say(SaidLine.plain(run, id, Line.of(Narrator.testIsWrong(test.expected())))
                        .asAside());
            }
        }
    }

    /// Reacts to each verdict, and opens each stage after the first.
    private void verdicts(Brief brief) {
        int stage = 1;
        for (CandidateWork.Judged judged : work.judged()) {
            Optional<Integer> earlyStage =
                    ExerciseStage.of(judged.submission().exercise()).map(ExerciseStage::number);
            if (!judged.isAccepted() || earlyStage.isEmpty()) {
                verdict(judged);
            } else if (earlyStage.get() >= stage) {
                stage = earlyStage.get() + 1;
                say(SaidLine.scripted(judged.seq(), OPENING + "-" + stage, Narrator.nextStage(briefOf(stage, brief))));
            }
        }
        // On a page of its own, the candidate decides when to move on.
        if (mock.ownPage(item).isPresent()) {
            for (int seq : work.stageChanges()) {
                stage++;
                say(SaidLine.scripted(seq, OPENING + "-" + stage, Narrator.opening(briefOf(stage, brief))));
            }
        }
    }

    private void verdict(CandidateWork.Judged judged) {
        String id = judged.lineId();
        Narrator.verdict(judged.judgement()).ifPresent(reply -> say(SaidLine.scripted(judged.seq(), id, reply)));
    }

    /// A behavioral round begins with an introduction, which no reader sees.
    private void introduce() {
        if (has(OPENING)) {
            return;
        }
        boolean isFirst = item.index() == 0
                && item.plan().type() == RoundType.BEHAVIORAL
                && mock.question(item).isPresent();
        Optional<Integer> ended = item.replies().keySet().stream()
                .filter(seq -> item.reply(seq)
                        .spoken()
                        .filter(it -> it.move() == Move.OPEN)
                        .isPresent())
                .min(Integer::compare);
        boolean begun =
                ended.isPresent() || !item.answers().isEmpty() || !item.notes().isBlank();
        if (isFirst && !begun && !round.ended()) {
            say(SaidLine.plain(0, INTRODUCTION, Line.of(Narrator.introduction()))
                    .asAside());
        } else {
            openQuestion(has(INTRODUCTION) ? ended.orElseGet(this::lastMessageBeforeAnswer) : 0);
        }
    }

    private int lastMessageBeforeAnswer() {
        return item.asked().stream()
                .takeWhile(message -> message.intent() != Intent.ANSWER)
                .mapToInt(RoundExerciseState.Asked::seq)
                .max()
                .orElse(0);
    }

    private void openQuestion(int after) {
        QuestionView question = QuestionView.of(mock, round, item);
        // A bug report is the whole question. Other exercises with a page of their own open with a summary.
        boolean isWhole = question.address().isEmpty() || item.plan().type() == RoundType.DEBUGGING;
        String words = isWhole ? question.asks() : question.asks().strip().split("\n\\s*\n", 2)[0];
        var opening = new SaidLine(
                after,
                OPENING,
                Line.of(Reply.of(Move.OPEN, words)),
                !question.address().isEmpty(),
                false);
        announcement(after).ifPresent(this::say);
        say(opening);
    }
}
