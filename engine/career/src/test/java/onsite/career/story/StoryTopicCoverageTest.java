package onsite.career.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.IntStream;
import onsite.career.story.StoryTopicCoverage.Topic;
import org.junit.jupiter.api.Test;

class StoryTopicCoverageTest {
    private static final List<Topic> TOPICS = IntStream.range(0, 10)
            .mapToObj(i -> new Topic("t" + i, "Topic " + i, i % 3))
            .toList();

    @Test
    void gapsBeginWithWhatIsAskedMost() {
        var coverage = new StoryTopicCoverage(TOPICS, List.of(story("a", 0, 1, 2, 3), story("b", 4, 5, 6)));

        assertThat(coverage.gaps()).extracting(Topic::id).containsExactly("t8", "t7", "t9");
    }

    @Test
    void aStoryForMostTopicsIsOverused() {
        Story versatile = story("a", 0, 1, 2, 3, 4);
        List<Story> stories = List.of(versatile, story("b", 5, 6), story("c", 4, 7));

        assertThat(new StoryTopicCoverage(TOPICS, stories).overused()).contains(versatile);
        assertThat(new StoryTopicCoverage(TOPICS, stories.subList(0, 2)).overused())
                .isEmpty();
    }

    @Test
    void storiesThatShareTheWorkAreFine() {
        List<Story> stories = List.of(story("a", 0, 1, 2, 3, 4), story("b", 5, 6, 7, 8, 9), story("c", 0, 5));

        assertThat(new StoryTopicCoverage(TOPICS, stories).overused()).isEmpty();
        assertThat(new StoryTopicCoverage(TOPICS, stories).gaps()).isEmpty();
    }

    /// Companies change, and stories may name topics that aren't asked any more.
    @Test
    void onlyTopicsThatMatterCount() {
        assertThat(new StoryTopicCoverage(TOPICS.subList(0, 2), List.of()).uses(story("a", 1, 7, 9)))
                .isEqualTo(1);
    }

    private static Story story(String title, int... topics) {
        var answers = new TreeSet<String>();
        IntStream.of(topics).forEach(i -> answers.add("t" + i));
        return new Story(title, Map.of(), "", answers);
    }
}
