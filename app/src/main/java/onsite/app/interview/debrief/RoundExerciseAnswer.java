package onsite.app.interview.debrief;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.interview.conversation.ConversationLine;
import onsite.app.interview.conversation.InterviewConversation;
import onsite.app.interview.mock.CandidateWork;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.platform.answers.QuestionAnswers;
import onsite.app.platform.rounds.FollowUpAnswers;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Problem;
import onsite.exercise.text.HumanFormat;
import onsite.interviewer.Brief;
import onsite.interviewer.Intent;
import onsite.interviewer.Line;
import onsite.interviewer.Transcript;
import onsite.rubrics.Answer;
import onsite.rubrics.AnswerType;
import onsite.rubrics.Exchange;

/// Turns the conversation about one exercise into [Answer]s.
record RoundExerciseAnswer(MockUserContext mock, RoundState round, RoundExerciseState item) {
    private static final String VARIANT = "\nThe interviewer's follow-ups are about variants of the problem,"
            + " so the replies to them don't describe the method or the code.";

    /// Empty if there's nothing to read.
    List<Answer> answers() {
        return answer().stream()
                .flatMap(answer -> Stream.concat(Stream.of(answer), independence().stream()))
                .toList();
    }

    private Optional<Answer> answer() {
        if (!item.isProblem()) {
            Optional<Brief> brief = mock.brief(round, item);
            if (brief.isPresent()) {
                return Optional.of(explanation(brief.get()));
            }
        }
        if (item.isProblem() && item.approach().isPresent()) {
            return mock.problem(item).map(this::approach);
        }
        return mock.question(item)
                .map(question -> QuestionAnswers.of(mock.app().interview(), question, conversation(item.notes())));
    }

    private Answer explanation(Brief brief) {
        List<Exchange> conversation = new ArrayList<>(conversation(""));
        if (conversation.isEmpty() || conversation.getFirst().candidate().isBlank()) {
            conversation = List.of(new Exchange(
                    brief.agenda().answerType().rubric().criteria().getFirst().probe(), ""));
        }
        String context = brief.statement()
                + (brief.approach().isEmpty() ? "" : "\nThe interviewer's notes: " + brief.approach())
                + VARIANT;
        return new Answer(
                        brief.agenda().answerType(),
                        mock.name(item) + ": your explanation",
                        context,
                        Map.of(),
                        conversation)
                .withCode(new CandidateWork(mock, round, item).text());
    }

    /// A model counts its own help, so the reader counts it again.
    private Optional<Answer> independence() {
        InterviewConversation whole = InterviewConversation.of(mock, round, item);
        if (!round.plan().binding() || whole.lines().stream().noneMatch(ConversationLine::byModel)) {
            return Optional.empty();
        }
        return mock.brief(round, item)
                .map(brief -> new Answer(
                        AnswerType.INDEPENDENCE,
                        mock.name(item) + ": the help you got",
                        brief.statement(),
                        Map.of(),
                        whole.transcript().exchanges("")));
    }

    private Answer approach(Problem problem) {
        List<Exchange> conversation = new ArrayList<>(conversation(""));
        // The candidate may begin before the interviewer asks.
        Exchange first = conversation.getFirst();
        conversation.set(
                0, new Exchange(("How would you solve it?\n" + first.interviewer()).strip(), first.candidate()));

        boolean hasFollowUp = item.asked().stream().anyMatch(each -> each.intent() == Intent.FOLLOW_UP);
        return new Answer(
                        AnswerType.APPROACH,
                        problem.name() + ": your approach",
                        problem.statement() + notation(problem) + (hasFollowUp ? VARIANT : ""),
                        Map.of(),
                        conversation)
                .withCode(mock.submitted(item).or(() -> mock.draft(round, item)).orElse(""));
    }

    /// Without this, a reader would hold the form's short list of complexities against the candidate.
    private static String notation(Problem problem) {
        return "\nA complexity on a line of its own was picked from this list, so the closest one is right: "
                + ComplexityClass.notations() + "."
                + HumanFormat.aboutN(problem.complexity().sizeMeans());
    }

    /// Leaves out a last question that the round left no time for, so that a reader can still ask it.
    ///
    /// @param unsent what the candidate typed after the last line
    private List<Exchange> conversation(String unsent) {
        Transcript whole = InterviewConversation.of(mock, round, item).transcript();
        List<Exchange> all = whole.withoutAsides().exchanges(unsent);
        if (!unsent.isBlank()) {
            return all;
        }
        long messages =
                whole.withoutAsides().lines().stream().filter(Line::byCandidate).count();
        List<Exchange> answered =
                new ArrayList<>(all.stream().limit(Math.max(1, messages)).toList());
        Line last = whole.pending();
        boolean isOpen = messages > 0 && !whole.hasAnsweredPending();
        if (isOpen && round.plan().binding() && new FollowUpAnswers(item).isOwed(last.move())) {
            answered.add(Exchange.ignored(last.words()));
        }
        return answered;
    }
}
