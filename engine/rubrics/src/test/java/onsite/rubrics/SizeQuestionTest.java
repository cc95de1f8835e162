package onsite.rubrics;

import static onsite.rubrics.Answers.CHAT;
import static onsite.rubrics.Answers.WORDS;
import static onsite.rubrics.Answers.allBut;
import static onsite.rubrics.Answers.answer;
import static onsite.rubrics.Answers.story;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;
import onsite.rubrics.Rubric.Criterion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The question that tells a senior story or project from a good mid-level one, and readings from before it.
class SizeQuestionTest {
    private static final Answer STORY = story(WORDS);

    private static Map<String, Finding> unasked(Map<String, Finding> findings) {
        Map<String, Finding> earlier = new HashMap<>(findings);
        earlier.remove("size");
        return earlier;
    }

    private static Reading read(Answer answer, Map<String, Finding> findings) {
        return Reading.of(List.of(answer), Level.SENIOR).read(Map.of(0, findings), CHAT);
    }

    @ParameterizedTest
    @EnumSource(names = {"STORY", "PROJECT"})
    void anAnswerThatLacksOnlySizeIsAskedAboutItAndThenAMidLevelYes(AnswerType type) {
        Answer answer = answer(type, WORDS);
        Reading probing = read(answer, allBut(answer, "size"));
        assertThat(probing.probes()).singleElement().asString().contains("who decided what the problem was?");

        Reading voted = probing.answered(List.of(""));

        assertThat(voted.vote()).contains(Grade.YES);
        assertThat(voted.fits()).isEqualTo(Level.MID);
        assertThat(voted.at(Level.MID).fits()).isEqualTo(Level.MID);
    }

    @ParameterizedTest
    @EnumSource(names = {"STORY", "PROJECT"})
    void aReadingThatWasNotAskedKeepsItsVoteLevelAndAdviceWhenItIsCountedAgain(AnswerType type) {
        Answer answer = answer(type, WORDS);
        Reading voted = read(answer, unasked(allBut(answer, "org")));

        for (Reading each : List.of(voted, voted.at(Level.STAFF).at(Level.SENIOR))) {
            assertThat(each.vote()).contains(Grade.STRONG_YES);
            assertThat(each.fits()).isEqualTo(Level.SENIOR);
            assertThat(each.assessments().getFirst().coaching()).isEmpty();
        }
    }

    @Test
    void aHalfFinishedReadingGetsNoNewFollowUp() {
        Reading probing = read(STORY, unasked(allBut(STORY, "result")));
        Reading unconfirmed = Reading.of(List.of(STORY), Level.SENIOR)
                .read(Map.of(0, unasked(allBut(STORY))), new Reader(Reader.Delivery.MCP, ""));

        assertThat(probing.probes()).containsExactly(new Reading.Probe(0, "How did it end?"));
        assertThat(probing.waive(Instant.EPOCH).assessments().getFirst().needed())
                .extracting(Criterion::id)
                .containsExactly("result");
        assertThat(unconfirmed.confirm().vote()).contains(Grade.STRONG_YES);
        assertThat(unconfirmed.confirm().fits()).isEqualTo(Level.SENIOR);
    }

    @Test
    void ofTwoStoriesOnlyTheOneThatIsReadAgainIsAsked() {
        for (int again = 0; again < 2; again++) {
            int kept = 1 - again;
            Reading reading = Reading.of(List.of(STORY, STORY), Level.SENIOR)
                    .read(Map.of(kept, unasked(allBut(STORY)), again, unasked(allBut(STORY, "result"))), CHAT)
                    .answered(List.of("We shipped in June."))
                    .read(Map.of(again, allBut(STORY, "size")), CHAT);
            assertThat(reading.probes()).extracting(Reading.Probe::part).containsExactly(again);

            List<Assessment> counted = reading.answered(List.of("")).assessments();

            assertThat(counted.get(kept).needed()).isEmpty();
            assertThat(counted.get(kept).fits()).isEqualTo(Level.SENIOR);
            assertThat(counted.get(again).fits()).isEqualTo(Level.MID);
        }
    }

    @Test
    void aCorrectionOfAnEarlierRequestDoesNotUseUpTheReadersTry() {
        var chat = new ChatReading(Reading.of(List.of(STORY), Level.SENIOR).correcting("- x000x is missing."));
        assertThat(chat.correction()).isEmpty();

        Reading after =
                chat.take(FakeModel.misquoting().reply(chat.request()), CHAT).orElseThrow();

        assertThat(after.attempt().number()).isZero();
        assertThat(new ChatReading(after).correction()).contains("the yes has no quote");
    }

    @Test
    void theExamExpectsBothAnswers() {
        List<Exam.Item> labeled = Exam.WHOLE.items().stream()
                .filter(item -> item.answer().questions().containsKey("size")
                        && !item.either().contains("size"))
                .toList();

        assertThat(labeled).extracting(item -> item.yes().containsKey("size")).contains(true, false);
    }
}
