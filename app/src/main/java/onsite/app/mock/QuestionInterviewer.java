package onsite.app.mock;

import static java.util.function.Predicate.not;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import onsite.app.models.TurnDecision;
import onsite.app.reading.QuestionAnswers;
import onsite.app.rounds.InterviewerReply;
import onsite.app.rounds.MockEvent;
import onsite.app.rounds.RoundExerciseState;
import onsite.app.rounds.RoundExerciseState.Intent;
import onsite.career.story.Story;
import onsite.exercise.interview.Question;
import onsite.reader.Prober;
import onsite.reader.Retelling;
import onsite.reader.Rubric;
import onsite.reader.Turn;
import onsite.reader.Turn.Probe;

/// Picks the next question after an answer in a question round, and stores both.
record QuestionInterviewer(RoundExerciseRequest request, Question question) {
    /// Enough to follow two claims for three levels each.
    private static final int QUESTIONS_MAX = 6;

    /// Without a model, a probe may ask what the candidate has just said, so there are fewer.
    private static final int PLAIN_PROBES_MAX = 3;

    private static final Probe ANOTHER = new Probe("another", Retelling.OBJECTION);

    /// The question's own follow-ups.
    static List<Probe> followUps(Question question) {
        return IntStream.range(0, question.followUps().size())
                .mapToObj(i ->
                        new Probe("follow-up-" + (i + 1), question.followUps().get(i)))
                .toList();
    }

    /// @param text empty if the candidate answered out loud
    void answer(String text) {
        // A friend asks their own questions.
        Optional<InterviewerReply> reply = request.mock().hasInterviewer(request.round())
                ? Optional.empty()
                : Optional.of(isRetold(text) ? InterviewerReply.NONE.asking(ANOTHER, "") : reply(request.decide(text)));
        request.add(MockEvent.Asked.typed(request.index(), text, Intent.ANSWER, reply));
    }

    private boolean isRetold(String text) {
        List<String> told = request.round().items().subList(0, request.index()).stream()
                .filter(each ->
                        request.mock().question(each).filter(Story::isAskedFor).isPresent())
                .map(RoundExerciseState::written)
                .toList();
        return Story.isAskedFor(question) && Retelling.repeats(text, told);
    }

    private InterviewerReply reply(TurnDecision decision) {
        Turn turn = decision.turn().orElse(Turn.NONE);
        if (turn.isQuestion() && turn.probe().isEmpty()) {
            return InterviewerReply.of(turn, "", false);
        }
        var answered = new Turn(List.of(), false, false, turn.covered(), turn.probe());
        InterviewerReply reply = InterviewerReply.of(answered, decision.failure(), false);
        return next(turn, decision.turn().isPresent())
                .map(probe -> reply.asking(probe, decision.author(probe)))
                .orElse(reply);
    }

    private Optional<Probe> next(Turn turn, boolean byModel) {
        Rubric rubric = QuestionAnswers.type(question).rubric();
        List<Probe> asked =
                request.item().probes().stream().filter(not(ANOTHER::equals)).toList();
        Set<String> covered = new HashSet<>(turn.covered());
        request.item().covered().forEach(covered::add);
        if (!byModel) {
            // The question itself asks for the first criterion.
            covered.add(rubric.criteria().getFirst().id());
        }
        return new Prober(
                        rubric, request.mock().level(request.round()), byModel ? QUESTIONS_MAX : PLAIN_PROBES_MAX, true)
                .next(asked, covered, turn.probe())
                .or(() -> followUps(question).stream()
                        .filter(each -> asked.size() < QUESTIONS_MAX && !covered.contains(each.topic()))
                        .filter(each -> asked.stream()
                                .noneMatch(before -> before.topic().equals(each.topic())
                                        || before.question().equals(each.question())))
                        .findFirst());
    }
}
