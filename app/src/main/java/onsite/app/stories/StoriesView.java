package onsite.app.stories;

import java.util.List;
import java.util.Optional;
import onsite.app.practice.StoryFeedbackView;
import onsite.exercise.text.HumanFormat;

/// The view model of the Stories page: all stories, and the topics that they cover.
///
/// @param next the next gap to fill; empty if there's a story for everything
/// @param overused a warning about a story that covers too many topics; may be empty
/// @param open the expanded story
/// @param example for candidates who have no story yet
/// @param removed a story that was just deleted
public record StoriesView(
        Optional<Next> next,
        String overused,
        List<Told> stories,
        List<Group> groups,
        Optional<Told> open,
        StoryFeedbackView example,
        Optional<Told> removed) {

    /// @param question its slug
    public record Next(String name, String question, String asks) {}

    /// @param uses the number of topics that it covers
    /// @param state its practice status; empty if it was never rehearsed
    public record Told(String id, String title, int uses, String state, StoryFeedbackView story) {}

    public record Group(String name, List<Row> rows) {
        /// Such as `7 gaps`.
        public String covered() {
            int gaps =
                    (int) rows.stream().filter(row -> row.stories().isEmpty()).count();
            return gaps == 0 ? "Covered" : HumanFormat.count(gaps, "gap");
        }
    }

    /// @param question to write about if no story covers the topic
    /// @param stories that cover it
    public record Row(String name, String question, List<Told> stories) {}

    public long gaps() {
        return groups.stream()
                .flatMap(group -> group.rows().stream())
                .filter(row -> row.stories().isEmpty())
                .count();
    }
}
