package onsite.app.study.guide;

import java.util.List;
import onsite.app.platform.html.Html;
import onsite.app.platform.problemlists.ProblemQuery;
import onsite.app.platform.registry.ReferencePage;
import onsite.exercise.Difficulty;

/// View model of "When to use which" for one category or topic.
///
/// @param about the category or topic
/// @param listed the URL of the problem list with the same filter
public record ApproachesView(String about, String listed, List<Entry> entries) {

    /// A problem's table.
    ///
    /// @param open whether the candidate solved the problem, or has read its editorial
    /// @param approaches in words, such as `4 approaches`
    public record Entry(
            String slug,
            String name,
            Difficulty difficulty,
            ProblemQuery.State state,
            boolean open,
            String approaches,
            Html table) {}

    /// All categories, topics and handouts.
    public record Index(List<Row> categories, List<Topic> topics, List<ReferencePage> handouts) {
        public Index {
            categories = List.copyOf(categories);
            topics = List.copyOf(topics);
            handouts = List.copyOf(handouts);
        }

        public boolean isEmpty() {
            return topics.isEmpty();
        }
    }

    /// A category.
    public record Row(String label, String address, int problems, int approaches) {}

    public record Topic(String name, String address) {}

    public ApproachesView {
        entries = List.copyOf(entries);
    }
}
