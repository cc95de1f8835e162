package onsite.migrations.rounds;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.coach.evidence.ExpectedTime;
import onsite.exercise.Problem;
import onsite.exercise.interview.RoundType;
import onsite.interviewer.Brief;
import onsite.interviewer.Intent;
import onsite.interviewer.Line;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.interviewer.SaidLine;
import onsite.interviewer.Topic;
import onsite.migrations.Exercises;
import onsite.migrations.json.Journal;
import onsite.migrations.records.Remark;
import onsite.migrations.reviews.ProgramReviewConversion;
import onsite.migrations.reviews.ProgramReviewConversion.OldExercise;
import onsite.migrations.rounds.CodingEvidence.Tested;

/// The part of an exercise's conversation that an earlier version held without storing its words.
record OldConversation(Journal journal, Exercises exercises, OldRound round, OldItem item) {
    private static final String OPENING = "opening";

    /// The number of the round's events up to the last one that needs converting.
    int events() {
        Stream<Integer> old = round.isUnderOldRules() ? item.clock.keySet().stream() : item.unspoken();
        boolean isFriends = round.isShared() && !round.isUnderOldRules();
        return isFriends ? 0 : old.max(Integer::compare).orElse(round.beganWithConversations() ? -1 : 0) + 1;
    }

    List<SaidLine> lines() {
        Optional<Problem> problem = exercises.problem(item.exercise());
        Optional<Brief> brief = exercises.brief(item.type(), item.exercise(), 1);
        boolean isScripted = problem.isPresent() && brief.isPresent();
        List<SaidLine> lines = new ArrayList<>();
        if (!round.beganWithConversations()) {
            announcement(problem).ifPresent(lines::add);
            lines.addAll(isScripted ? script(problem.get(), brief.get()) : List.of(question()));
        }
        if (!isScripted) {
            lines.addAll(new OldAnswerTranscript(round, item).lines());
        } else if (!round.beganWithConversations()) {
            lines.addAll(new OldCodingTranscript(problem.get(), brief.get(), item, round, journal, onward(round, item))
                    .lines());
        }
        // Such a round now has a conversation in place of its box for notes.
        if (!round.isUnderOldRules() && !item.isProblem() && brief.isPresent() && !item.notes.isBlank()) {
            lines.add(OldLines.candidate(0, "earlier-notes", item.notes));
        }
        lines.replaceAll(line -> item.messages().anyMatch(seq -> seq == line.after()) ? line.tiedToMessage() : line);
        Remark.of(journal, round.conversation(item)).forEach(each -> lines.add(remark(each)));
        return lines;
    }

    Optional<SaidLine> announcement(Optional<Problem> problem) {
        int all = round.items().size();
        if (all == 1) {
            return Optional.empty();
        }
        long minutes = problem.map(it -> ExpectedTime.minutesWithin(it.difficulty(), item.allotted()))
                .orElse(item.allotted().toMinutes());
        String which = item.index() + 1 == all ? "Here's my last question." : "Next question.";
        String words = item.index() == 0 ? "I have " + all + " questions for you today. Here's the first one." : which;
        return Optional.of(OldLines.scripted(0, "announcement", words + " Let's take about " + minutes + " minutes.")
                .asAside());
    }

    /// A bug report is the whole question. Other exercises with a page of their own open with a summary.
    private SaidLine question() {
        Optional<String> text = ProgramReviewConversion.exercise(item.exercise())
                .map(OldExercise::text)
                .or(() -> exercises.text(item.exercise()));
        boolean hasOwnPage = text.isPresent() && !item.isQuestion();
        String asks = text.orElse("This question is no longer in Onsite.");
        String words =
                hasOwnPage && item.type() != RoundType.DEBUGGING ? asks.strip().split("\n\\s*\n", 2)[0] : asks;
        return new SaidLine(0, OPENING, Line.of(Reply.of(Move.OPEN, words)), hasOwnPage, false);
    }

    /// A coding problem's opening, its hints, and the comments on the candidate's tests.
    private List<SaidLine> script(Problem problem, Brief brief) {
        List<SaidLine> lines = new ArrayList<>(openingAndHints(brief));
        var tests = new OwnTests(problem, item, journal);
        item.tests.forEach(test -> comment(tests, test).map(SaidLine::asAside).ifPresent(lines::add));
        return lines;
    }

    List<SaidLine> openingAndHints(Brief brief) {
        List<SaidLine> lines = new ArrayList<>();
        lines.add(
                SaidLine.scripted(0, OPENING, Reply.of(Move.OPEN, brief.agenda().opening()))
                        .asAside());
        for (OldItem.Hint hint : item.hints) {
            String words = brief.hints().get(hint.index());
            if (words != null) {
                if (!hint.given()) {
                    lines.add(OldLines.candidate(hint.seq(), "Could you give me a hint?")
                            .asAside());
                }
                lines.add(SaidLine.scripted(
                                hint.seq(), "hint-" + hint.index(), Reply.about(Move.HINT, Topic.Hint.of(words), words))
                        .asAside());
            }
        }
        return lines;
    }

    private Optional<SaidLine> comment(OwnTests tests, OldItem.OwnTest test) {
        int run = item.runs.stream()
                .map(OldItem.Sent::seq)
                .filter(seq -> seq > test.seq() && tests.of(test, seq) != Tested.NOT_RUN)
                .findFirst()
                .orElse(test.seq());
        String id = "test-" + test.seq();
        return switch (tests.of(test, run)) {
            case EXAMPLE ->
                Optional.of(OldLines.scripted(
                        test.seq(), id, "That's my example. Can you find an input that breaks your code?"));
            case WRONG ->
                Optional.of(SaidLine.plain(
                        run,
                        id,
                        Line.of(Reply.of(
                                Move.ANSWER, "You expected " + test.expected() + " for your test. Are you sure?"))));
            default -> Optional.empty();
        };
    }

    /// A model's remark about a question moved with it if the candidate clarified what they meant. One about notes has
    /// no event, and comes last.
    private SaidLine remark(Remark remark) {
        int question = item.asked.stream()
                .filter(asked -> asked.firstSeq() == remark.turn())
                .map(OldItem.Asked::seq)
                .findFirst()
                .orElse(remark.turn());
        int beforeAnswer = item.asked.stream()
                .filter(asked -> asked.intent() == Intent.ANSWER)
                .findFirst()
                .map(first -> first.seq() - 1)
                .orElse(Integer.MAX_VALUE);
        return SaidLine.plain(item.isProblem() ? question : beforeAnswer, "remark-" + remark.turn(), remark.line())
                .asAside();
    }

    static String onward(OldRound round, OldItem item) {
        return item.index() + 1 < round.items().size()
                ? "When you're ready, let's move on to my next question."
                : "That's all from me, so you can end the round.";
    }
}
