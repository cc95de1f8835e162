package onsite.app.interview.mock;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import onsite.app.interview.mock.ConversationLine.Choice;
import onsite.app.platform.modelclient.StoredRemark;
import onsite.app.platform.rounds.InterviewerReply;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.coach.evidence.ExpectedTime;
import onsite.exercise.interview.RoundType;
import onsite.interviewer.Dialogue;
import onsite.interviewer.Move;
import onsite.rubrics.Exchange;
import onsite.rubrics.Turn;

/// The dialogue between the candidate and the interviewer about one exercise.
///
/// @param lines in chronological order; the interviewer has at least one
public record InterviewConversation(RoundExerciseState item, List<ConversationLine> lines) {
    public InterviewConversation {
        lines = List.copyOf(lines);
    }

    static InterviewConversation of(MockUserContext mock, RoundState round, RoundExerciseState item) {
        List<ConversationLine> lines = new ArrayList<>(announcement(mock, round, item));
        item.said().stream()
                .filter(said -> item.reply(said.seq()).spoken().isEmpty())
                .forEach(
                        said -> lines.add(ConversationLine.interviewer(said.seq(), "said-" + said.seq(), said.text())));
        String onward = onward(round, item);
        lines.addAll(mock.brief(round, item)
                .map(brief -> new ScriptTranscript(brief, item, new CandidateWork(mock, round, item), onward).lines())
                .orElseGet(() -> questionLines(QuestionView.of(mock, item), item, onward)));
        lines.addAll(remarks(mock, round, item));
        lines.sort(Comparator.comparingInt(ConversationLine::seq));
        return new InterviewConversation(item, lines);
    }

    /// Announces the number of questions and each one's time budget, so that the candidate doesn't spend the whole
    /// round on the first.
    private static List<ConversationLine> announcement(
            MockUserContext mock, RoundState round, RoundExerciseState item) {
        int all = round.items().size();
        String text = item.index() == 0
                ? "I have " + all + " questions for you today. Here's the first one."
                : item.index() + 1 == all ? "Here's my last question." : "Next question.";
        long minutes = mock.problem(item)
                .map(problem -> ExpectedTime.minutesWithin(
                        problem.difficulty(), Duration.ofMinutes(item.plan().minutes())))
                .orElse((long) item.plan().minutes());
        String share = " Let's take about " + minutes + " minutes.";
        return all == 1
                ? List.of()
                : List.of(ConversationLine.scripted(0, "announcement", text + share)
                        .aside());
    }

    /// The sentence that leads on from an exercise.
    static String onward(RoundState round, RoundExerciseState item) {
        return item.index() + 1 < round.items().size()
                ? "When you're ready, let's move on to my next question."
                : "That's all from me, so you can end the round.";
    }

    private static List<ConversationLine> questionLines(QuestionView question, RoundExerciseState item, String onward) {
        List<ConversationLine> lines = new ArrayList<>();
        // A bug report is the whole question. Other exercises open with a summary.
        String opening = item.plan().type() == RoundType.DEBUGGING
                ? question.asks()
                : question.asks().strip().split("\n\\s*\n", 2)[0];
        lines.add(
                question.address().isEmpty()
                        ? ConversationLine.interviewer(0, "opening", question.asks())
                        : ConversationLine.scripted(0, "opening", opening));
        for (RoundExerciseState.Asked answer : item.answers()) {
            int seq = answer.seq();
            lines.add(
                    answer.text().isEmpty()
                            ? ConversationLine.aloud(seq)
                            : ConversationLine.candidate(seq, answer.text()));
            Optional.ofNullable(item.replies().get(seq)).ifPresent(reply -> lines.add(reply(seq, reply, onward)));
        }
        return lines;
    }

    private static ConversationLine reply(int seq, InterviewerReply reply, String onward) {
        String id = "reply-" + seq;
        if (reply.question().isEmpty()) {
            String text = reply.unknown()
                    ? Turn.UNSPECIFIED
                    : reply.hint()
                            ? "I have no hints for this one. Take your time, and start with what you know."
                            : "Thanks. I have no more questions about that. " + onward;
            return ConversationLine.interviewer(seq, id, text);
        }
        return reply.model().isEmpty()
                ? ConversationLine.interviewer(seq, id, reply.question())
                : ConversationLine.model(seq, id, reply.model(), reply.question());
    }

    /// A model's stored remarks. One about a question moved with it if the candidate clarified what they meant. One
    /// about notes has no event, and comes last.
    private static List<ConversationLine> remarks(MockUserContext mock, RoundState round, RoundExerciseState item) {
        List<ConversationLine> lines = new ArrayList<>();
        for (StoredRemark remark : StoredRemark.of(mock.user().journal(), "round/" + round.id() + "/" + item.index())) {
            int seq = item.asked().stream()
                    .filter(asked -> asked.firstSeq() == remark.turn())
                    .map(RoundExerciseState.Asked::seq)
                    .findFirst()
                    .orElse(remark.turn());
            int at = item.isProblem()
                    ? seq
                    : item.answers().stream()
                            .findFirst()
                            .map(first -> first.seq() - 1)
                            .orElse(Integer.MAX_VALUE);
            lines.add(ConversationLine.model(at, "remark-" + remark.turn(), remark.model(), remark.text())
                    .aside());
        }
        return lines;
    }

    /// The interviewer's latest line.
    public ConversationLine latest() {
        return lines.reversed().stream()
                .filter(line -> !line.mine())
                .findFirst()
                .orElseThrow();
    }

    /// A line's suggestions. They disappear once the interviewer says something newer.
    public List<Choice> choicesOf(ConversationLine line) {
        return line.equals(latest()) ? line.choices() : List.of();
    }

    /// Whether the interviewer has just offered a hint in this line.
    public boolean offersHint(ConversationLine line) {
        return line.equals(latest()) && line.move() == Move.OFFER_HINT;
    }

    /// Whether the interviewer let the candidate's last words pass without a reply.
    public boolean isListening() {
        return lines.getLast().mine();
    }

    /// Whether the interviewer is waiting for the judge.
    public boolean isReading() {
        return dialogue().pending().move() == Move.READ_WORK;
    }

    Dialogue dialogue() {
        return ConversationLine.dialogue(lines);
    }

    /// Whether the interviewer of a question round has no more questions.
    public boolean isExhausted() {
        return Optional.ofNullable(item.replies().get(item.latestSeq()))
                .filter(reply -> reply.question().isEmpty() && !reply.unknown() && !reply.hint())
                .isPresent();
    }

    /// Why the model didn't decide about the latest message; empty if it did, or if the page has said so before.
    public String failure() {
        int latest = item.latestSeq();
        String failure = item.reply(latest).failure();
        boolean told = item.replies().entrySet().stream()
                .anyMatch(each ->
                        each.getKey() < latest && !each.getValue().failure().isEmpty());
        return told ? "" : failure;
    }

    /// Pairs each of the candidate's messages with what the interviewer said since the one before.
    ///
    /// @param included the lines to use
    /// @param next the candidate's words after the last line; may be empty
    List<Exchange> exchanges(Predicate<ConversationLine> included, String next) {
        List<Exchange> exchanges = new ArrayList<>();
        List<String> said = new ArrayList<>();
        for (ConversationLine line : lines.stream().filter(included).toList()) {
            if (line.mine()) {
                exchanges.add(new Exchange(String.join("\n", said), line.words()));
                said.clear();
            } else {
                said.add(line.words());
            }
        }
        if (!said.isEmpty() || !next.isBlank()) {
            exchanges.add(new Exchange(String.join("\n", said), next));
        }
        return exchanges;
    }
}
