package onsite.app.study.guide;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.html.Html;
import onsite.app.platform.html.Icons;
import onsite.app.platform.problemlists.ProblemQuery;
import onsite.app.platform.problemlists.SubmissionProgress;
import onsite.app.study.progress.AreaPractice;
import onsite.catalog.guide.Roadmap;
import onsite.exercise.KebabCaseEnum;
import onsite.exercise.text.HumanFormat;

/// The roadmap with the candidate's progress.
///
/// @param broken whether the roadmap file has errors
/// @param topics in topological order; none without a roadmap
/// @param drawn empty without a roadmap
/// @param current the id of the next coding problem's topic; empty if it has none
/// @param others the areas of Practice that the roadmap doesn't cover
public record RoadmapView(
        boolean broken,
        List<Topic> topics,
        Optional<Drawn> drawn,
        SolvedProblemBars bars,
        String current,
        List<AreaPractice> others) {

    /// The candidate's progress in a topic.
    public enum TopicStatus implements KebabCaseEnum {
        DONE("Done", "circle-check"),
        BEGUN("Started", "circle-dot"),
        /// No problem is solved yet, but each prerequisite has a solved one.
        READY("Ready", "arrow-right"),
        LATER("Later", "circle-dashed");

        private final String label;
        private final String icon;

        TopicStatus(String label, String icon) {
            this.label = label;
            this.icon = icon;
        }

        public String label() {
            return label;
        }

        public Html svg() {
            return Icons.of(icon);
        }

        /// The icon with an explicit size, for use inside an SVG, where CSS doesn't size it.
        public Html drawn() {
            return new Html(Icons.of(icon).text().replaceFirst("<svg ", "<svg width=\"14\" height=\"14\" "));
        }
    }

    /// @param address of its problems
    /// @param importance such as `Must know, often asked.`; empty if the roadmap doesn't say
    /// @param needs names of its prerequisites, joined
    public record Topic(
            String id,
            String name,
            String sentence,
            String importance,
            String needs,
            String address,
            int solved,
            int total,
            TopicStatus standing) {

        /// Such as `3 of 8`, or `8 problems` if none is solved.
        public String tally() {
            return solved == 0 ? HumanFormat.count(total, "problem") : solved + " of " + total;
        }

        /// The topic's description, or its prerequisites if the candidate isn't ready for it.
        public String note() {
            return standing == TopicStatus.LATER ? "Builds on " + needs + "." : sentence;
        }

        /// The link's label for screen readers.
        public String spoken() {
            return name + ": " + solved + " of " + total + " solved, " + standing.label();
        }

        /// The row's label for screen readers, including the topic's importance.
        public String spokenRow() {
            return importance.isEmpty() ? spoken() : spoken() + ". " + importance;
        }
    }

    /// @param lines SVG path data
    public record Drawn(String width, String height, List<Node> nodes, List<String> lines) {
        public Drawn {
            nodes = List.copyOf(nodes);
            lines = List.copyOf(lines);
        }
    }

    /// A topic's box. Its contents are positioned relative to its upper left corner.
    ///
    /// @param words its name, on one line or two
    /// @param bar the progress bar's width
    /// @param filled the width of the solved part
    public record Node(
            Topic topic, String x, String y, String width, String height, List<Word> words, String bar, String filled) {
        public Node {
            words = List.copyOf(words);
        }
    }

    /// A line of a name.
    public record Word(String text, String y) {}

    /// The topics with one status.
    ///
    /// @param open whether the group is expanded
    public record Group(TopicStatus standing, List<Topic> topics, boolean open) {
        public Group {
            topics = List.copyOf(topics);
        }

        /// Such as `3 topics`.
        public String count() {
            return HumanFormat.count(topics.size(), "topic");
        }
    }

    public RoadmapView {
        topics = List.copyOf(topics);
    }

    /// The groups that have topics, starting with those to work on now.
    public List<Group> groups() {
        return Stream.of(TopicStatus.BEGUN, TopicStatus.READY, TopicStatus.LATER, TopicStatus.DONE)
                .map(standing -> new Group(standing, those(standing), isOpen(standing)))
                .filter(group -> !group.topics().isEmpty())
                .toList();
    }

    /// The CSS class of the topic's row.
    public String rowClass(Topic topic) {
        return topic.id.equals(current) ? "now" : topic.standing.id();
    }

    /// Whether any topic shows how important it is.
    public boolean showsImportance() {
        return topics.stream().anyMatch(topic -> !topic.importance.isEmpty());
    }

    /// The current topic comes first.
    List<Topic> those(TopicStatus standing) {
        return topics.stream()
                .filter(topic -> topic.standing == standing)
                .sorted(Comparator.comparing(topic -> !topic.id.equals(current)))
                .toList();
    }

    /// Whether this group of topics is expanded: those to work on now are.
    boolean isOpen(TopicStatus standing) {
        return standing == TopicStatus.BEGUN
                || standing == TopicStatus.READY
                || those(standing).stream().anyMatch(topic -> topic.id.equals(current));
    }

    /// Such as `You've started 5 of 31 topics, and finished 3.`
    public String summary() {
        long done = topics.stream().filter(t -> t.standing == TopicStatus.DONE).count();
        long begun = topics.stream().filter(t -> t.solved > 0).count();
        if (begun == 0) {
            return "Start with a topic that's marked as ready.";
        }
        String finished = done == 0 ? "" : ", and finished " + done;
        return "You've started " + begun + " of " + topics.size() + " topics" + finished + ".";
    }

    /// Each topic with its progress, in the roadmap's order.
    static List<Topic> topics(Roadmap roadmap, SubmissionProgress progress) {
        List<Topic> topics = new ArrayList<>();
        for (Roadmap.Topic topic : roadmap.topics()) {
            int solved = progress.solved(topic.problems());
            topics.add(new Topic(
                    topic.id(),
                    topic.name(),
                    topic.sentence(),
                    importance(topic),
                    topic.prerequisites().stream()
                            .map(id ->
                                    roadmap.topic(id).map(Roadmap.Topic::name).orElse(id))
                            .collect(Collectors.joining(", ")),
                    ProblemQuery.PATH + "?roadmap=" + topic.id(),
                    solved,
                    topic.problems().size(),
                    standing(topic, solved, roadmap, progress)));
        }
        return topics;
    }

    private static String importance(Roadmap.Topic topic) {
        String words = Stream.concat(
                        topic.priority().map(RoadmapView::words).stream(),
                        topic.asked().map(RoadmapView::words).stream())
                .collect(Collectors.joining(", "));
        return words.isEmpty() ? "" : HumanFormat.capitalize(words) + ".";
    }

    private static String words(Roadmap.Priority priority) {
        return switch (priority) {
            case MUST -> "must know";
            case SHOULD -> "should know";
            case NICE -> "nice to know";
        };
    }

    private static String words(Roadmap.Frequency asked) {
        return switch (asked) {
            case OFTEN -> "often asked";
            case SOMETIMES -> "sometimes asked";
            case RARELY -> "rarely asked";
            case ALMOST_NEVER -> "almost never asked";
        };
    }

    private static TopicStatus standing(Roadmap.Topic topic, int solved, Roadmap roadmap, SubmissionProgress progress) {
        if (solved > 0) {
            return solved == topic.problems().size() ? TopicStatus.DONE : TopicStatus.BEGUN;
        }
        boolean ready = topic.prerequisites().stream()
                .allMatch(id -> roadmap.topic(id)
                        .map(before -> progress.solved(before.problems()) > 0)
                        .orElse(true));
        return ready ? TopicStatus.READY : TopicStatus.LATER;
    }
}
