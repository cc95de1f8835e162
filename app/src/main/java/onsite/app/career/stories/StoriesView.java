package onsite.app.career.stories;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import onsite.app.platform.answers.FeedbackLink;
import onsite.app.platform.answers.StoryExampleView;
import onsite.app.platform.answers.StoryFeedbackView;
import onsite.career.story.StoryTopicCoverage.Topic;
import onsite.exercise.interview.Grade;
import onsite.exercise.text.HumanFormat;

/// The view model of the Stories page: all stories, and the topics that they cover.
///
/// @param next the next story to write; empty if every topic has one that's good or unread
/// @param overused a warning about a story that covers too many topics; may be empty
/// @param open the expanded story
/// @param example for candidates who have no story yet
/// @param examples one for each common theme
/// @param removed a story that was just deleted
public record StoriesView(
        Optional<Next> next,
        String overused,
        List<Told> stories,
        List<Group> groups,
        Optional<Told> open,
        StoryFeedbackView example,
        List<StoryExampleView> examples,
        Optional<Told> removed) {

    /// @param question its slug
    public record Next(String name, String question, String asks) {}

    /// @param uses the number of topics that it claims
    /// @param state its practice status; empty if it was never rehearsed
    /// @param words empty while it has only a name
    public record Told(
            String id, String title, int uses, String state, StoryFeedbackView story, Optional<FeedbackLink> words) {
        /// Such as `Yes · Not practiced yet`.
        public String note() {
            String practice = state.isEmpty() ? "Not practiced yet" : state;
            return words.map(FeedbackLink::result)
                    .filter(vote -> !vote.isEmpty())
                    .map(vote -> vote + " · " + practice)
                    .orElse(practice);
        }

        TopicStatus status(String topic) {
            return words.map(feedback -> TopicStatus.of(feedback, topic)).orElse(TopicStatus.NO_STORY);
        }
    }

    public record Group(String name, boolean isOptional, List<Row> rows) {
        /// Such as `2 good, 1 unread, 7 gaps`.
        public String covered() {
            return rows.stream()
                    .collect(Collectors.groupingBy(Row::status, TreeMap::new, Collectors.counting()))
                    .entrySet()
                    .stream()
                    .map(each -> each.getKey().count(each.getValue()))
                    .collect(Collectors.joining(", "));
        }

        /// The names of the topics without a good story.
        public List<String> lacking() {
            return rows.stream()
                    .filter(row -> row.status() != TopicStatus.GOOD)
                    .map(Row::topic)
                    .map(Topic::name)
                    .toList();
        }
    }

    /// @param question to write about if no story covers the topic
    /// @param stories that claim it, best first
    public record Row(Topic topic, String question, List<Told> stories) {
        public TopicStatus status() {
            return stories.isEmpty() ? TopicStatus.NO_STORY : stories.getFirst().status(topic.id());
        }

        public String label() {
            return switch (status()) {
                case GOOD -> "Good story";
                case UNREAD -> "Not read yet";
                case NOT_SHOWN ->
                    stories.getFirst()
                                    .words()
                                    .flatMap(FeedbackLink::vote)
                                    .filter(Grade::isForHiring)
                                    .isPresent()
                            ? "Doesn’t show this"
                            : "No yes yet";
                case NO_STORY -> "Write a story";
            };
        }

        public String address() {
            return stories.isEmpty()
                    ? "/stories/new?question=" + question
                    : StoryPages.address(stories.getFirst().id());
        }
    }

    /// The heading of the topics.
    public String coverage() {
        if (stories.isEmpty()) {
            return "What you need stories for";
        }
        List<Group> needed =
                groups.stream().filter(group -> !group.isOptional()).toList();
        long gaps = needed.stream()
                .flatMap(group -> group.rows().stream())
                .filter(row -> row.status() == TopicStatus.NO_STORY)
                .count();
        int lacking = needed.stream().mapToInt(group -> group.lacking().size()).sum();
        if (gaps > 0) {
            return HumanFormat.count(gaps, "topic") + " without a story";
        }
        return lacking == 0
                ? "Every topic has a good story"
                : HumanFormat.count(lacking, "topic still needs", "topics still need") + " a good story";
    }
}
