package onsite.app.mock;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.models.LlmInterviewerRemarks;
import onsite.app.rounds.CandidateTestChecker;
import onsite.app.rounds.RoundExerciseState;
import onsite.app.rounds.RoundState;
import onsite.app.web.Html;
import onsite.app.web.Markdown;
import onsite.coach.mock.CodingEvidence.Attempt;
import onsite.coach.mock.CodingEvidence.Tested;
import onsite.coach.mock.TargetComplexity;
import onsite.exercise.InterviewerNotes.Question;
import onsite.exercise.Judgement;
import onsite.exercise.Problem;
import onsite.exercise.Verdict;
import onsite.exercise.interview.RoundType;
import onsite.listening.questions.StatementSentenceAnswers;

/// The dialogue between the candidate and the interviewer about one exercise.
///
/// @param lines in chronological order; the interviewer has at least one
/// @param open prepared questions that the candidate hasn't asked yet
/// @param browsing whether the candidate picked the latest question from that list
/// @param awaited a pending remark from the candidate's language model
public record InterviewConversation(
        List<Line> lines, List<Choice> open, boolean browsing, Optional<LlmInterviewerRemarks.PendingRemark> awaited) {
    /// The interviewer's opening question for each stage of a coding interview.
    private static final List<String> STAGES = List.of(
            "Take a minute to read the problem. What would you like to know first?",
            "How would you solve it? You can start with brute force.",
            "Okay, go ahead and code it.",
            "How would you test it?",
            "What's the time and space complexity?");

    private static final String BUG =
            "This code has a bug. Find it, explain it, and fix it. What would you like to know first?";

    private static final String PER_CALL = "What's the time per call, and how much space do you use?";
    private static final String PASSES = "Nice, that passes all the tests.";
    private static final String WORKS = "That solves the problem as stated.";

    private static final int ANSWER_WORDS = 20;

    /// The stage in which the candidate writes code.
    static final int CODE = 2;

    /// The last stage.
    static final int COMPLEXITY = STAGES.size() - 1;

    /// @param seq the sequence number of its event
    /// @param id its HTML element id
    /// @param mine whether the candidate said it
    /// @param choices the interviewer's guesses at what the candidate meant
    public record Line(int seq, String id, boolean mine, Html text, List<Choice> choices, String speaker) {
        private static final String INTERVIEWER = "Interviewer";

        Line(int seq, String id, boolean mine, Html text, List<Choice> choices) {
            this(seq, id, mine, text, choices, mine ? "You" : INTERVIEWER);
        }

        /// Whether the candidate's language model said it.
        public boolean byModel() {
            return !mine && !speaker.equals(INTERVIEWER);
        }

        static Line mine(int seq, String text) {
            return new Line(seq, "said-" + seq, true, Html.escaped(text), List.of());
        }

        static Line theirs(int seq, String id, String markdown) {
            return new Line(seq, id, false, Markdown.render(markdown), List.of());
        }
    }

    public record Choice(int number, String question) {}

    public InterviewConversation {
        lines = List.copyOf(lines);
        open = List.copyOf(open);
    }

    private InterviewConversation(List<Line> lines, List<Choice> open, boolean browsing) {
        this(lines, open, browsing, Optional.empty());
    }

    /// The interviewer's latest line, ignoring a language model's remarks.
    public Line latest() {
        return lines.reversed().stream()
                .filter(line -> !line.mine() && !line.byModel())
                .findFirst()
                .orElseThrow();
    }

    /// A line's suggestions. They disappear once the interviewer says something newer.
    public List<Choice> choicesOf(Line line) {
        return line.equals(latest()) ? line.choices() : List.of();
    }

    /// Whether the interviewer just asked "Did you mean …?" with this question first.
    public boolean asksBackWith(Choice choice) {
        return latest().choices().stream().limit(1).anyMatch(choice::equals);
    }

    /// The dialogue for an exercise without an editor. The interviewer asks the question, and follows up once the
    /// notes contain an answer.
    static InterviewConversation of(MockUserContext mock, RoundState round, RoundExerciseState item) {
        QuestionView question = QuestionView.of(mock, item);
        List<String> followUps =
                mock.notes(item).followUps().stream().map(Question::question).toList();
        List<Line> lines = new ArrayList<>(announcement(round, item));
        Html asks = question.address().isEmpty()
                ? Html.escaped(question.asks())
                : Markdown.render(question.asks().strip().split("\n\\s*\n", 2)[0]);
        lines.add(new Line(0, "opening", false, asks, List.of()));
        lines.addAll(said(item));
        if (!followUps.isEmpty() && isAnswered(item)) {
            String more = "When you're done, I have more questions. Add your answers to your notes.\n\n- ";
            lines.add(Line.theirs(0, "follow-ups", more + String.join("\n- ", followUps)));
        }
        return new InterviewConversation(lines, List.of(), false);
    }

    /// Whether the notes are long enough for a follow-up.
    static boolean isAnswered(RoundExerciseState item) {
        return item.wordsOfNotes() >= ANSWER_WORDS;
    }

    static InterviewConversation of(
            Problem problem, RoundState round, RoundExerciseState item, MockSessionService sessions) {
        Map<Integer, Question> questions = ClarifyingQuestions.of(problem);
        var reactions = new ScriptedInterviewerReplies(problem, item);
        Optional<Attempt> accepted = sessions.accepted(item);
        boolean coding = item.plan().type() == RoundType.CODING;
        List<Line> lines = new ArrayList<>(announcement(round, item));
        lines.add(Line.theirs(0, "opening", coding ? STAGES.getFirst() : BUG));
        lines.addAll(said(item));
        item.hints().forEach(hint -> lines.addAll(hint(problem, hint)));
        int solved = solved(item, sessions);
        item.approaches().forEach(each -> lines.addAll(approach(reactions, each, solved)));
        item.asked().forEach(each -> lines.addAll(typed(reactions, round, each, questions)));
        lines.addAll(tests(new CandidateTestChecker(problem, item, sessions.scores()::judgement)));
        for (RoundExerciseState.Sent sent : item.submissions()) {
            sessions.scores()
                    .judgement(sent.id())
                    .flatMap(judgement -> judgement.verdict() == Verdict.ACCEPTED
                            ? Optional.of(passes(round, item, sent, judgement))
                            : reactions.failure(judgement))
                    .ifPresent(text -> lines.add(Line.theirs(sent.seq(), "on-" + sent.seq(), text)));
        }
        stage(item, reactions.goal()).filter(_ -> coding).ifPresent(lines::add);
        item.complexity().ifPresent(costs -> lines.addAll(complexity(reactions, round, costs, accepted)));
        lines.sort(Comparator.comparingInt(Line::seq));
        List<Integer> open = questions.keySet().stream()
                .filter(n -> !StatementSentenceAnswers.isQuote(n) && !item.hasAsked(n))
                .toList();
        return new InterviewConversation(
                lines,
                ClarificationTranscript.choices(questions, open),
                !item.asked().isEmpty() && item.asked().getLast().text().isEmpty());
    }

    /// The sequence number of the first accepted submission; `Integer.MAX_VALUE` if there's none.
    private static int solved(RoundExerciseState item, MockSessionService sessions) {
        return item.submissions().stream()
                .filter(sent -> sessions.scores()
                        .judgement(sent.id())
                        .filter(each -> each.verdict() == Verdict.ACCEPTED)
                        .isPresent())
                .mapToInt(RoundExerciseState.Sent::seq)
                .findFirst()
                .orElse(Integer.MAX_VALUE);
    }

    private static String passes(
            RoundState round, RoundExerciseState item, RoundExerciseState.Sent sent, Judgement judgement) {
        Optional<String> followUp = judgement.followUp().map(Judgement.FollowUp::question);
        if (item.approaches().stream().noneMatch(each -> each.seq() < sent.seq() && item.isClear(each))) {
            return (followUp.isPresent() ? WORKS : PASSES)
                    + " But I still don't know how it works, and I need to. Walk me through it.";
        }
        if (followUp.isPresent()) {
            return WORKS + " Here's a follow-up: " + followUp.get();
        }
        return PASSES + (item.plan().type() == RoundType.CODING ? "" : " " + onward(round, item));
    }

    private static List<Line> typed(
            ScriptedInterviewerReplies reactions,
            RoundState round,
            RoundExerciseState.Asked typed,
            Map<Integer, Question> questions) {
        int seq = typed.seq();
        return reactions
                .reply(typed, onward(round, reactions.item()))
                .map(reply -> List.of(Line.mine(seq, typed.text()), Line.theirs(seq, "reply-" + seq, reply)))
                .orElseGet(() -> ClarificationTranscript.of(
                        typed, questions, reactions.item().asked()));
    }

    /// Announces the number of questions and each one's time budget, so that the candidate doesn't spend the whole
    /// round on the first.
    private static List<Line> announcement(RoundState round, RoundExerciseState item) {
        int all = round.items().size();
        String text = item.index() == 0
                ? "I have " + all + " questions for you today. Here's the first one."
                : item.index() + 1 == all ? "Here's my last question." : "Next question.";
        String share = " Let's take about " + item.plan().minutes() + " minutes.";
        return all == 1 ? List.of() : List.of(Line.theirs(0, "announcement", text + share));
    }

    private static String onward(RoundState round, RoundExerciseState item) {
        return item.index() + 1 < round.items().size()
                ? "When you're ready, let's move on to my next question."
                : "That's all from me, so you can end the round.";
    }

    /// The current stage's opening question, unless it's redundant: the reply to an approach already says whether
    /// to start coding, and the last stage begins just after the verdict, so its question may already be answered.
    private static Optional<Line> stage(RoundExerciseState item, TargetComplexity goal) {
        boolean answered = item.stage() <= CODE
                ? !item.approaches().isEmpty()
                : item.complexitySeq() > 0 && item.complexitySeq() + 1 == item.stageSeq();
        if (item.stage() == 0 || item.stage() >= STAGES.size() || answered) {
            return Optional.empty();
        }
        String asks = STAGES.get(item.stage() == CODE ? 1 : item.stage());
        boolean perCall = item.stage() == COMPLEXITY && goal.perCall();
        return Optional.of(Line.theirs(item.stageSeq(), "stage", perCall ? PER_CALL : asks));
    }

    private static List<Line> approach(
            ScriptedInterviewerReplies reactions, RoundExerciseState.Approach approach, int solved) {
        int seq = approach.seq();
        String reply = seq < solved
                ? reactions.doubt(approach).orElse(STAGES.get(CODE))
                : reactions.item().isClear(approach)
                        ? "Thanks for walking me through it."
                        : "I don't follow. What does your code do, step by step?";
        boolean last = approach.equals(reactions.item().approaches().getLast());
        String said = (approach.text() + "\n" + ScriptedInterviewerReplies.costs(approach.costs())).strip();
        return List.of(
                Line.mine(seq, said.isEmpty() ? "…" : said),
                Line.theirs(seq, last ? "approach-reply" : "reply-" + seq, reply));
    }

    private static List<Line> tests(CandidateTestChecker tests) {
        List<Line> lines = new ArrayList<>();
        for (RoundExerciseState.OwnTest test : tests.item().tests()) {
            int run = tests.item().runs().stream()
                    .map(RoundExerciseState.Sent::seq)
                    .filter(seq -> seq > test.seq())
                    .filter(seq -> tests.of(test, seq) != Tested.NOT_RUN)
                    .findFirst()
                    .orElse(test.seq());
            Tested tested = tests.of(test, run);
            String id = "test-" + test.seq();
            if (tested == Tested.EXAMPLE) {
                String asks = "That's my example. Can you find an input that breaks your code?";
                lines.add(Line.theirs(test.seq(), id, asks));
            } else if (tested == Tested.WRONG) {
                String asks = "You expected " + test.expected() + " for your test. Are you sure?";
                lines.add(new Line(run, id, false, Html.escaped(asks), List.of()));
            }
        }
        return lines;
    }

    /// Once the code works and the candidate has stated its complexity, the interviewer asks a follow-up.
    private static List<Line> complexity(
            ScriptedInterviewerReplies reactions,
            RoundState round,
            RoundExerciseState.Costs costs,
            Optional<Attempt> accepted) {
        RoundExerciseState item = reactions.item();
        int seq = item.complexitySeq();
        String followUp = reactions.problem().interview().followUps().stream()
                .findFirst()
                .map(next -> "One more question: " + next.question())
                .orElse(onward(round, item));
        String stated = "My code takes " + ScriptedInterviewerReplies.costs(costs);
        String reply = accepted.filter(code -> code.at().compareTo(item.at(seq)) <= 0)
                .map(code -> reactions.doubt(costs, code).orElse("Thanks. " + followUp))
                .orElse("Okay. Let's see whether it passes the tests.");
        return List.of(
                new Line(seq, "restated", true, Html.escaped(stated), List.of()), Line.theirs(seq, "follow-up", reply));
    }

    private static List<Line> said(RoundExerciseState item) {
        return item.said().stream()
                .map(said -> new Line(said.seq(), "said-" + said.seq(), false, Html.escaped(said.text()), List.of()))
                .toList();
    }

    private static List<Line> hint(Problem problem, RoundExerciseState.Hint hint) {
        List<String> texts = problem.interview().hints();
        if (hint.index() < 0 || hint.index() >= texts.size()) {
            return List.of();
        }
        Line given = Line.theirs(hint.seq(), "hint-" + hint.index(), texts.get(hint.index()));
        return hint.given() ? List.of(given) : List.of(Line.mine(hint.seq(), "Could you give me a hint?"), given);
    }
}
