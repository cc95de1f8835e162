package onsite.rubrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import onsite.exercise.interview.Level;
import onsite.rubrics.Turn.Probe;
import org.junit.jupiter.api.Test;

class ProberTest {
    private static final Rubric STORY = AnswerType.STORY.rubric();

    /// Every question, until nothing is left to ask.
    ///
    /// @param model its proposal, given how many questions were asked
    private static List<Probe> interview(Prober prober, Set<String> covered, Function<Integer, Optional<Probe>> model) {
        List<Probe> asked = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            prober.next(asked, covered, model.apply(asked.size())).ifPresent(asked::add);
        }
        return asked;
    }

    private static Optional<Probe> about(String topic, String question) {
        return Optional.of(new Probe(topic, question));
    }

    @Test
    void withoutAModelNeededCriteriaComeFirstAndHigherLevelsNever() {
        assertThat(interview(new Prober(STORY, Level.SENIOR, 20), Set.of("event"), _ -> Optional.empty()))
                .extracting(Probe::topic)
                .containsExactly(
                        "own", "principle", "result", "stakes", "difficulty", "ownership", "size", "reason", "lesson");
    }

    @Test
    void aClaimIsFollowedForThreeLevelsAndThenLeft() {
        assertThat(interview(
                        new Prober(STORY, Level.SENIOR, 4), Set.of("event"), n -> about("result", "Level " + n + "?")))
                .extracting(Probe::question)
                .containsExactly("Level 0?", "Level 1?", "Level 2?", "Which part of that did you do yourself?");
    }

    @Test
    void anUnusableOrRepeatedQuestionGetsThePreparedOneOfItsLevel() {
        var prober = new Prober(STORY, Level.SENIOR, 3);

        assertThat(interview(prober, Set.of(), _ -> about("result", "")))
                .extracting(Probe::question)
                .containsExactly(
                        "How did it end?",
                        STORY.deeper().getFirst(),
                        STORY.deeper().getLast());
        assertThat(interview(prober, Set.of(), _ -> about("result", "Why?")))
                .extracting(Probe::question)
                .containsExactly(
                        "Why?", STORY.deeper().getFirst(), STORY.deeper().getLast());
    }

    @Test
    void aCoveredTopicGoesOneLevelDeeper() {
        assertThat(new Prober(STORY, Level.SENIOR, 3).next(List.of(), Set.of("result"), about("result", "")))
                .isEqualTo(about("result", STORY.deeper().getFirst()));
    }
}
