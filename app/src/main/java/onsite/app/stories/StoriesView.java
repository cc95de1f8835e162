package onsite.app.stories;

import java.util.List;
import java.util.Optional;
import onsite.app.practice.StoryView;
import onsite.app.text.Words;

/// All stories, and what they are good for.
///
/// @param next what to write about next; empty if there's a story for everything
/// @param overused a sentence about a story that does too much; may be empty
/// @param open the story that is unfolded
/// @param example for those who have no story yet
/// @param removed a story that was just removed
public record StoriesView(
        Optional<Next> next,
        String overused,
        List<Told> stories,
        List<Group> groups,
        Optional<Told> open,
        StoryView example,
        Optional<Told> removed) {

    /// @param question its slug
    public record Next(String name, String question, String asks) {}

    /// @param uses how many topics it's good for
    /// @param state of practice; empty if it was never told
    public record Told(String id, String title, int uses, String state, StoryView story) {}

    public record Group(String name, List<Row> rows) {
        /// Such as `7 gaps`.
        public String covered() {
            int gaps =
                    (int) rows.stream().filter(row -> row.stories().isEmpty()).count();
            return gaps == 0 ? "Covered" : Words.count(gaps, "gap", "gaps");
        }
    }

    /// @param question to write about if no story covers it
    /// @param stories that are good for it
    public record Row(String name, String question, List<Told> stories) {}

    public long gaps() {
        return groups.stream()
                .flatMap(group -> group.rows().stream())
                .filter(row -> row.stories().isEmpty())
                .count();
    }
}
