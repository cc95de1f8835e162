package onsite.migrations.rounds;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.coach.mock.TargetComplexity;
import onsite.exercise.ComplexityClass;
import onsite.exercise.InterviewerNotes.Question;
import onsite.exercise.Problem;
import onsite.exercise.interview.RoundType;
import onsite.exercise.text.HumanFormat;
import onsite.interviewer.Brief;
import onsite.interviewer.Line;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.interviewer.SaidLine;
import onsite.interviewer.Topic;
import onsite.migrations.Exercises;
import onsite.migrations.json.Journal;

/// The interviewer's introduction and its reactions to verdicts, which format 227 worded anew for every page.
final class OldNarration {
    private static final int FOLLOW_UPS_MAX = 2;
    private static final Duration FOLLOW_UP_TIME = Duration.ofMinutes(2);
    private static final String NOT_RIGHT =
            "That's not right yet. Walk me through the case that fails. Where does it go wrong?";
    private static final String STILL_NOT_RIGHT = "Not yet. What does this failure tell you?";

    private final Journal journal;
    private final Exercises exercises;
    private final OldRound round;
    private final OldItem item;
    private final List<SaidLine> lines = new ArrayList<>();
    private int stage = 1;
    private int failuresInStage;

    OldNarration(Journal journal, Exercises exercises, OldRound round, OldItem item) {
        this.journal = journal;
        this.exercises = exercises;
        this.round = round;
        this.item = item;
    }

    /// Call it once. Leaves out what today's interviewer says in the same words and the same order.
    List<SaidLine> lines() {
        if (item.isQuestion()) {
            introduce();
        } else if (!item.isProblem()) {
            brief().ifPresent(this::followEditor);
        } else if (round.beganWithConversations()) {
            item.submissions.forEach(sent -> OldVerdict.of(journal, sent.id())
                    .ifPresent(verdict -> react(sent.seq(), "on-" + sent.seq(), verdict)));
        }
        return List.copyOf(lines);
    }

    private Optional<Brief> brief() {
        return exercises.brief(item.type(), item.exercise(), stage);
    }

    private void introduce() {
        if (repliesUpTo(Integer.MAX_VALUE).anyMatch(line -> line.topic() instanceof Topic.Introduction)) {
            Reply greeting =
                    Reply.about(Move.OPEN, new Topic.Introduction(), "Hi, thanks for coming. Tell me about yourself.");
            lines.add(SaidLine.plain(0, "introduction", Line.of(greeting)).asAside());
        }
    }

    /// A submission isn't an event, so its line has to come after the others about the event before it.
    private void followEditor(Brief first) {
        Instant end = round.endedAt().orElse(Instant.ofEpochMilli(Long.MAX_VALUE));
        List<Journal.Submitted> submissions = EditorPoints.submissions(journal, round, item, end);
        if (submissions.isEmpty()) {
            return;
        }
        if (round.beganWithConversations()) {
            var conversation = new OldConversation(journal, exercises, round, item);
            conversation.announcement(Optional.empty()).ifPresent(lines::add);
            lines.addAll(conversation.openingAndHints(first));
        }
        for (Journal.Submitted each : submissions) {
            OldVerdict.of(journal, each.id()).ifPresent(verdict -> reactInEditor(each, verdict));
        }
    }

    private void reactInEditor(Journal.Submitted submission, OldVerdict verdict) {
        int seq = item.clock.keySet().stream()
                .filter(each -> !round.at(each).isAfter(submission.at()))
                .max(Integer::compare)
                .orElse(0);
        int earlyStage = EditorPoints.ids(item).indexOf(submission.exercise());
        if (!verdict.isAccepted() || earlyStage == 0) {
            react(seq, "on-" + submission.id(), verdict);
        } else if (earlyStage >= stage) {
            stage = earlyStage + 1;
            failuresInStage = 0;
            brief().map(next -> Reply.of(Move.OPEN, next.agenda().opening()).after("That passes."))
                    .ifPresent(opening -> lines.add(SaidLine.scripted(seq, "opening-" + stage, opening)));
        }
    }

    private void react(int seq, String id, OldVerdict verdict) {
        Optional<Reply> reply = switch (verdict.verdict()) {
            case JUDGE_ERROR -> Optional.empty();
            case ACCEPTED ->
                brief().filter(_ -> verdict.followUp().isEmpty())
                        .map(brief -> next(brief, seq).after("That passes all the tests."));
            case COMPILE_ERROR ->
                Optional.of(Reply.of(Move.ACKNOWLEDGE, "That doesn't run yet. Start with the first error."));
            case TIME_LIMIT_EXCEEDED ->
                Optional.of(Reply.of(Move.CHALLENGE, "That doesn't finish in time. Where does the time go?"));
            default -> Optional.of(Reply.of(Move.CHALLENGE, failuresInStage++ % 2 == 0 ? NOT_RIGHT : STILL_NOT_RIGHT));
        };
        reply.ifPresent(it -> lines.add(SaidLine.scripted(seq, id, it)));
    }

    /// The next point on the agenda, once the work has passed.
    private Reply next(Brief brief, int seq) {
        Optional<Reply> question = item.isProblem() ? aboutCode(seq) : probe(brief, seq);
        return question.orElseGet(() -> followUp(brief, seq));
    }

    private Optional<Reply> aboutCode(int seq) {
        boolean isPlanned = item.approaches.stream()
                .anyMatch(each -> each.seq() <= seq && !each.text().isBlank() && item.isPlan(each.seq()));
        if (!isPlanned && count(Move.REVIEW, seq) == 0) {
            return Optional.of(Reply.of(Move.REVIEW, "Tell me how it works."));
        }
        return exercises
                .problem(item.exercise())
                .filter(_ -> item.type() != RoundType.DEBUGGING && count(Move.ASK_FINAL_COMPLEXITY, seq) == 0)
                .map(OldNarration::aboutN)
                .map(aboutN -> wasSaid(aboutN, seq) ? "" : aboutN)
                .map(aboutN -> Reply.of(
                        Move.ASK_FINAL_COMPLEXITY,
                        "Now that it's written, what's the time and space complexity?" + aboutN));
    }

    private static String aboutN(Problem problem) {
        if (TargetComplexity.of(problem).perCall()) {
            return " I mean the time per call.";
        }
        String means = problem.complexity().sizeMeans();
        boolean revealsMethod = means.contains(" times ");
        return revealsMethod || problem.complexity().time() == ComplexityClass.EXPONENTIAL
                ? ""
                : HumanFormat.aboutN(means);
    }

    private Optional<Reply> probe(Brief brief, int seq) {
        return brief.agenda().probes().stream()
                .filter(question -> !wasSaid(question, seq))
                .findFirst()
                .map(question -> Reply.of(Move.REVIEW, question));
    }

    private Reply followUp(Brief brief, int seq) {
        boolean hasTime = item.allotted().minus(item.at(seq)).compareTo(FOLLOW_UP_TIME) >= 0;
        return brief.followUps().stream()
                .limit(hasTime ? FOLLOW_UPS_MAX : 0)
                .skip(count(Move.FOLLOW_UP, seq))
                .findFirst()
                .map(Question::question)
                .map(question -> Reply.of(Move.FOLLOW_UP, "One more question: " + question))
                .orElseGet(() -> Reply.of(Move.CLOSE, OldConversation.onward(round, item)));
    }

    private boolean wasSaid(String words, int seq) {
        return repliesUpTo(seq).anyMatch(line -> line.words().contains(words));
    }

    private long count(Move move, int seq) {
        return repliesUpTo(seq).filter(line -> line.move() == move).count();
    }

    private Stream<Line> repliesUpTo(int seq) {
        Stream<Line> stored = item.replies.headMap(seq, true).keySet().stream()
                .flatMap(each -> item.spoken(each).stream())
                .map(Line::of);
        return Stream.concat(stored, lines.stream().map(SaidLine::line));
    }
}
