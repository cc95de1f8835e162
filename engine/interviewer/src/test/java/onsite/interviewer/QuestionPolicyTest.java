package onsite.interviewer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.exercise.interview.Level;
import onsite.rubrics.AnswerType;
import org.junit.jupiter.api.Test;

class QuestionPolicyTest {
    private static final String STORY = "Our checkout went down every week, and nobody knew why.";

    private final List<Line> lines = new ArrayList<>(List.of(Line.of(Reply.of(Move.OPEN, "Tell me about an outage."))));
    private Duration left = Duration.ofMinutes(20);
    private TurnLoop.Model model = TurnLoop.Model.NONE;

    private TurnLoop loop(Utterance said) {
        var question = new QuestionSituation.Question(
                "Tell me about an outage.", AnswerType.STORY, List.of(), true, false, true);
        var transcript = new Transcript(lines);
        var now = new QuestionSituation(
                question,
                Level.SENIOR,
                transcript,
                left,
                List.of(),
                () -> QuestionSituation.probesIn(transcript),
                false,
                false);
        return new TurnLoop(new QuestionPolicy(now, said), model);
    }

    private TurnResult store(TurnResult turn) {
        if (turn.heard().replacesUnfinished()) {
            lines.removeLast();
        }
        Line message = Line.candidate(turn.heard().text(), turn.reply());
        lines.add(turn.heard().intent() == Intent.ANSWER ? message : message.asAside());
        Optional.of(Line.of(turn.reply()))
                .filter(line -> !line.words().isEmpty())
                .ifPresent(lines::add);
        return turn;
    }

    private TurnResult type(String text) {
        return store(loop(Utterance.of(text, false)).reply());
    }

    private TurnResult speak(String text) {
        return store(loop(Utterance.of(text, true)).reply());
    }

    @Test
    void piecesOfSpeechGetOneReplyAndEvenTheClockWaitsForIt() {
        left = Duration.ofMinutes(3);
        assertThat(speak(STORY).reply().move()).isEqualTo(Move.LISTEN);
        assertThat(speak("It took a month.").reply().move()).isEqualTo(Move.LISTEN);
        assertThat(loop(Utterance.PAUSE).interject(false)).isEmpty();

        TurnResult turn = store(loop(Utterance.PAUSE).interject(true).orElseThrow());

        assertThat(turn.heard().text()).isEqualTo(STORY + " It took a month.");
        assertThat(turn.reply().move()).isEqualTo(Move.PROBE);
        assertThat(loop(Utterance.PAUSE)
                        .interject(true)
                        .map(each -> each.reply().topic()))
                .contains(new Topic.Clock(false));
    }

    @Test
    void itRepeatsTheOpenQuestionAndNotTheSmallTalkAfterIt() {
        String probe = type(STORY).reply().words();

        assertThat(type("Give me a second.").heard().intent()).isEqualTo(Intent.ASIDE);
        assertThat(type("Could you repeat the question?").reply().words()).isEqualTo(probe);
    }

    @Test
    void theProbesEndAndTheCandidatesOwnQuestionsArentGraded() {
        List<Topic> topics = new ArrayList<>();
        for (Reply reply = type(STORY).reply();
                reply.move() == Move.PROBE;
                reply = type("It took a month.").reply()) {
            topics.add(reply.topic());
        }

        assertThat(topics).hasSize(3).doesNotHaveDuplicates();
        assertThat(lines.getLast().topic()).isEqualTo(new Topic.OwnQuestions());
        assertThat(type("What does the team work on?").heard().intent()).isEqualTo(Intent.ASIDE);
        assertThat(type("One more thing: I also wrote the runbook.").heard().intent())
                .isEqualTo(Intent.ANSWER);
    }

    @Test
    void aModelMayAskButNotHelp() {
        model = request ->
                new TurnDecision(request.get().check("{\"say\": \"Mention the cache.\", \"help\": 1}"), "tiny", "");
        assertThat(type(STORY).reply().model()).isEmpty();

        model = request ->
                new TurnDecision(request.get().check("{\"say\": \"Who noticed?\", \"help\": 0}"), "tiny", "");
        assertThat(type("It took a month.").reply())
                .isEqualTo(Reply.about(Move.PROBE, Topic.Criterion.of(""), "Who noticed?")
                        .by("tiny"));
    }

    @Test
    void aRequestForClarificationIsNoAnswerAndTheQuestionStands() {
        type(STORY);
        Line probe = lines.getLast();

        TurnResult turn = type("You mean for the rounding or for the whole project?");

        assertThat(turn.heard().intent()).isEqualTo(Intent.ASIDE);
        assertThat(turn.reply().words()).startsWith("That's up to you.");
        assertThat(new Transcript(lines).pending()).isEqualTo(probe);
        assertThat(type("Which office is this for?").reply().words()).startsWith("I'm not sure what you're asking.");
    }

    @Test
    void movingOnEndsTheQuestion() {
        type(STORY);

        assertThat(type("Should we move on?").reply().move()).isEqualTo(Move.CLOSE);
    }
}
