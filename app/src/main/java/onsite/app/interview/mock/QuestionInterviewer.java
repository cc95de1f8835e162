package onsite.app.interview.mock;

import static java.util.function.Predicate.not;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.platform.answers.QuestionAnswers;
import onsite.app.platform.modelclient.TurnDecision;
import onsite.app.platform.rounds.InterviewerReply;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.career.story.Story;
import onsite.exercise.interview.Question;
import onsite.rubrics.Prober;
import onsite.rubrics.Retelling;
import onsite.rubrics.Rubric;
import onsite.rubrics.StoryCues;
import onsite.rubrics.Turn;
import onsite.rubrics.Turn.Probe;

/// Picks the next question after an answer in a question round.
record QuestionInterviewer(RoundExerciseRequest request, Question question) {
    /// Enough to follow two claims for three levels each.
    private static final int QUESTIONS_MAX = 6;

    /// Without a model, a probe may ask what the candidate has just said, so there are fewer.
    private static final int PLAIN_PROBES_MAX = 3;

    /// A story that lacks these is always asked for them. Otherwise, the question that the loop has asked least wins.
    private static final Set<String> ESSENTIAL = Set.of("own", "result");

    /// The topic with which a model ends the question.
    static final String CLOSE = "close";

    private static final Probe ANOTHER = new Probe("another", Retelling.OBJECTION);

    /// The question's own follow-ups.
    static List<Probe> followUps(Question question) {
        return IntStream.range(0, question.followUps().size())
                .mapToObj(i ->
                        new Probe("follow-up-" + (i + 1), question.followUps().get(i)))
                .toList();
    }

    /// @param text empty if the candidate answered out loud
    InterviewerReply replyTo(String text, Supplier<TurnDecision> model) {
        return isRetold(text) ? InterviewerReply.NONE.asking(ANOTHER, "") : reply(model.get(), text);
    }

    /// A model's words, unless they help: a question has no points that help could cost.
    static Optional<Turn.Speech> speech(Turn turn) {
        return turn.speech().filter(it -> !it.words().isEmpty() && it.help() == 0);
    }

    private boolean isRetold(String text) {
        List<String> told = request.round().items().subList(0, request.index()).stream()
                .filter(each ->
                        request.mock().question(each).filter(Story::isAskedFor).isPresent())
                .map(RoundExerciseState::written)
                .toList();
        return Story.isAskedFor(question) && Retelling.repeats(text, told);
    }

    private InterviewerReply reply(TurnDecision decision, String text) {
        Turn turn = decision.turn().orElse(Turn.NONE);
        if (turn.isQuestion() && turn.probe().isEmpty()) {
            return InterviewerReply.of(turn, "", false);
        }
        var answered = new Turn(List.of(), false, false, turn.covered(), turn.probe());
        InterviewerReply reply = InterviewerReply.of(answered, decision.failure(), false);
        Optional<Turn.Speech> speech = speech(turn);
        if (speech.isPresent()) {
            boolean closes = speech.get().topic().equals(CLOSE)
                    || request.item().probes().size() >= QUESTIONS_MAX;
            return closes
                    ? reply
                    : reply.asking(new Probe(speech.get().topic(), speech.get().words()), decision.model());
        }
        return next(turn, decision.turn().isPresent() && turn.speech().isEmpty(), text)
                .map(probe -> reply.asking(probe, decision.author(probe)))
                .orElse(reply);
    }

    private Optional<Probe> next(Turn turn, boolean byModel, String text) {
        Rubric rubric = QuestionAnswers.type(question).rubric();
        List<Probe> asked =
                request.item().probes().stream().filter(not(ANOTHER::equals)).toList();
        Set<String> covered = new HashSet<>(turn.covered());
        request.item().covered().forEach(covered::add);
        var prober = new Prober(
                rubric, request.mock().level(request.round()), byModel ? QUESTIONS_MAX : PLAIN_PROBES_MAX, true);
        Stream<Probe> followUps = followUps(question).stream()
                .filter(each -> !covered.contains(each.topic()))
                .filter(each -> asked.stream()
                        .noneMatch(before -> before.topic().equals(each.topic())
                                || before.question().equals(each.question())));
        if (asked.size() >= QUESTIONS_MAX) {
            return Optional.empty();
        }
        if (byModel) {
            return prober.next(asked, covered, turn.probe()).or(followUps::findFirst);
        }
        // The question itself asks for the first criterion.
        covered.add(rubric.criteria().getFirst().id());
        String told = Stream.concat(
                        request.item().answers().stream().map(RoundExerciseState.Asked::text), Stream.of(text))
                .filter(each -> !isRetold(each))
                .collect(Collectors.joining("\n"));
        if (Story.isAskedFor(question)) {
            covered.addAll(StoryCues.covered(told));
        }
        List<Probe> heard = heard();
        return Stream.concat(prober.remaining(asked, covered).stream(), followUps)
                .min(Comparator.comparingInt(each ->
                        !told.isBlank() && ESSENTIAL.contains(each.topic()) ? 0 : Collections.frequency(heard, each)));
    }

    /// The questions so far in the whole loop, or in a round of its own.
    private List<Probe> heard() {
        MockSessionService sessions = request.mock().sessions();
        return request
                .round()
                .plan()
                .loop()
                .flatMap(sessions::loop)
                .map(sessions::rounds)
                .orElse(List.of(request.round()))
                .stream()
                .flatMap(round -> round.items().stream())
                .flatMap(item -> item.probes().stream())
                .toList();
    }
}
