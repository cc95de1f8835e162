package onsite.career.story;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Which behavioral topics the candidate's stories cover.
///
/// @param topics what interviewers may ask about
public record StoryTopicCoverage(List<Topic> topics, List<Story> stories) {
    private static final int OFTEN = 5;
    private static final int STORIES = 3;

    /// A company principle or a common question.
    ///
    /// @param id as used in [Story#answers]
    /// @param weight how often it's asked, relative to the others
    public record Topic(String id, String name, int weight) {}

    public StoryTopicCoverage {
        topics = List.copyOf(topics);
        stories = List.copyOf(stories);
    }

    public boolean isCovered(Topic topic) {
        return stories.stream().anyMatch(story -> story.answers().contains(topic.id()));
    }

    /// Topics without a story, the one that's asked most first.
    public List<Topic> gaps() {
        return topics.stream()
                .filter(topic -> !isCovered(topic))
                .sorted(Comparator.comparingInt(topic -> -topic.weight()))
                .toList();
    }

    /// The number of topics that a story covers.
    public int uses(Story story) {
        return (int) topics.stream()
                .filter(topic -> story.answers().contains(topic.id()))
                .count();
    }

    /// The story that a candidate would have to tell again and again, because it covers more than
    /// half of what their stories cover.
    public Optional<Story> overused() {
        if (stories.size() < STORIES) {
            return Optional.empty();
        }
        int covered = topics.size() - gaps().size();
        return stories.stream()
                .filter(story -> uses(story) >= OFTEN && 2 * uses(story) > covered)
                .max(Comparator.comparingInt(this::uses));
    }
}
