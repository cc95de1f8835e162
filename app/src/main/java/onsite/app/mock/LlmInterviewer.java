package onsite.app.mock;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.mock.InterviewConversation.Line;
import onsite.app.models.InterviewerPrompt;
import onsite.app.models.InterviewerPrompt.Task;
import onsite.app.models.LlmInterviewerRemarks;
import onsite.app.rounds.RoundExerciseState;
import onsite.app.rounds.RoundState;
import onsite.app.web.Html;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Problem;
import onsite.exercise.Verdict;
import onsite.listening.questions.StatementSentenceAnswers;

/// Decides when the candidate's language model speaks in a round, and builds its prompt.
///
/// It never sees the editorial or a hint that the candidate hasn't taken. It only elaborates on a hint right after one
/// was taken, so its help is always reflected in the score.
record LlmInterviewer(MockUserContext mock, RoundState round, RoundExerciseState item) {
    /// @param number the event that the model replies to; for notes, their length
    /// @param work the candidate's work that the transcript lacks, such as code
    private record Turn(int number, Task task, Supplier<String> work) {}

    /// The scripted conversation with the model's remarks merged in, including a pending one.
    InterviewConversation conversation() {
        Optional<Problem> problem = mock.problem(item);
        InterviewConversation script = problem.map(it -> InterviewConversation.of(it, round, item, mock.sessions()))
                .orElseGet(() -> InterviewConversation.of(mock, round, item));
        LlmInterviewerRemarks remarks = remarks();
        List<Line> lines = new ArrayList<>(script.lines());
        for (LlmInterviewerRemarks.Remark remark : remarks.said()) {
            int seq = moved(remark.turn());
            int at = lines.size();
            while (problem.isPresent() && at > 0 && lines.get(at - 1).seq() > seq) {
                at--;
            }
            Html text = Html.escaped(remark.text());
            String id = "remark-" + remark.turn();
            lines.add(at, new Line(seq, id, false, text, List.of(), remark.speaker()));
        }
        String action = round.address() + "/remark";
        String button = problem.isPresent() ? "" : "Ask me about my answer";
        Optional<LlmInterviewerRemarks.PendingRemark> awaited = mock.app()
                .ownModel()
                .name()
                .filter(_ -> !mock.hasInterviewer(round) && !round.ended())
                .flatMap(_ -> turn(script))
                .flatMap(turn -> remarks.awaited(turn.number(), action, button));
        return new InterviewConversation(lines, script.open(), script.browsing(), awaited);
    }

    /// A question's current sequence number: it moves to the end when the candidate clarifies what they meant.
    private int moved(int seq) {
        return item.asked().stream()
                .filter(asked -> asked.firstSeq() == seq)
                .map(RoundExerciseState.Asked::seq)
                .findFirst()
                .orElse(seq);
    }

    /// Generates the pending remark, if there is one. Blocks until the model replies.
    void reply() {
        InterviewConversation conversation = conversation();
        conversation
                .awaited()
                .flatMap(_ -> turn(conversation))
                .ifPresent(turn -> remarks().make(turn.number(), brief(turn, conversation)));
    }

    private LlmInterviewerRemarks remarks() {
        return mock.app().remarks(mock.user(), "round/" + round.id() + "/" + item.index());
    }

    /// The model's next turn. Only the candidate's latest action gets a reply.
    private Optional<Turn> turn(InterviewConversation conversation) {
        if (mock.problem(item).isEmpty()) {
            boolean answered = item.exercise().is(ExerciseId.QUESTION) && InterviewConversation.isAnswered(item);
            return Optional.of(new Turn(item.notes().length(), Task.FOLLOW_UP, () -> ""))
                    .filter(_ -> answered);
        }
        int latest = Stream.concat(
                        conversation.lines().stream().filter(Line::mine).map(Line::seq),
                        item.submissions().stream().map(RoundExerciseState.Sent::seq))
                .max(Comparator.naturalOrder())
                .orElse(0);
        return Stream.of(
                        item.approaches().stream()
                                .filter(item::isClear)
                                .map(each -> new Turn(each.seq(), Task.PROBE, () -> "")),
                        item.hints().stream().map(each -> new Turn(each.seq(), Task.HINT, this::draft)),
                        item.asked().stream().flatMap(each -> turn(each).stream()),
                        item.submissions().stream()
                                .filter(sent -> sent.seq() == latest)
                                .flatMap(sent -> turn(sent).stream()))
                .flatMap(turns -> turns)
                .filter(turn -> turn.number() == latest)
                .findFirst();
    }

    /// The model stays silent if a prepared answer matched, or if the candidate is stuck and gets offered a hint.
    private Optional<Turn> turn(RoundExerciseState.Asked asked) {
        return switch (asked.intent()) {
            case QUESTION ->
                Optional.of(new Turn(asked.seq(), Task.ANSWER, () -> ""))
                        .filter(_ -> asked.index().isEmpty());
            case STUCK, GIVING_UP -> Optional.empty();
            case REMARK, DIAGNOSIS, EXPLANATION, FOLLOW_UP ->
                Optional.of(new Turn(asked.seq(), Task.PROBE, this::draft));
        };
    }

    private Optional<Turn> turn(RoundExerciseState.Sent sent) {
        return mock.user()
                .journal()
                .history()
                .find(sent.id())
                .filter(stored -> stored.judgement()
                        .map(Judgement::verdict)
                        .filter(it -> it != Verdict.ACCEPTED && it != Verdict.JUDGE_ERROR)
                        .isPresent())
                .map(stored -> new Turn(
                        sent.seq(),
                        Task.DEBUG,
                        () -> code(String.join("\n", stored.submission().files().values()))));
    }

    private String draft() {
        return mock.sessions().codes(round, item).stream()
                .findFirst()
                .map(draft -> code(draft.text().source()))
                .orElse("");
    }

    private static String code(String source) {
        return "\n\nThe candidate's code:\n" + source;
    }

    private InterviewerPrompt brief(Turn turn, InterviewConversation conversation) {
        Optional<Problem> problem = mock.problem(item);
        List<String> transcript = new ArrayList<>();
        conversation
                .lines()
                .forEach(line -> transcript.add(
                        InterviewerPrompt.line(line.mine(), line.text().plain())));
        if (problem.isEmpty()) {
            transcript.add(InterviewerPrompt.line(true, item.notes()));
        }
        String facts = problem.map(it -> facts(it, turn.task()))
                .orElse("The candidate answers out loud, and you see their notes.");
        return new InterviewerPrompt(turn.task(), facts + turn.work().get(), transcript);
    }

    /// The prompt's facts. Includes the prepared answers only when answering a question, or the model would ask
    /// about them.
    private static String facts(Problem problem, Task task) {
        String statement = "The problem:\n" + ClarifyingQuestions.statement(problem);
        return ClarifyingQuestions.of(problem).entrySet().stream()
                .filter(each -> task == Task.ANSWER && !StatementSentenceAnswers.isQuote(each.getKey()))
                .map(Map.Entry::getValue)
                .map(each -> "\n" + each.question() + " " + each.answer())
                .collect(Collectors.joining("", statement, ""));
    }
}
