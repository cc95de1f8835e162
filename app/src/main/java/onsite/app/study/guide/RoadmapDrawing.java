package onsite.app.study.guide;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.platform.drawing.LayeredGraphLayout;
import onsite.app.platform.drawing.LayeredGraphLayout.Box;
import onsite.app.platform.drawing.LayeredGraphLayout.Direction;
import onsite.app.platform.drawing.LayeredGraphLayout.Edge;
import onsite.app.platform.drawing.LayeredGraphLayout.Node;
import onsite.app.platform.drawing.LayeredGraphLayout.Spacing;
import onsite.catalog.guide.Roadmap;

/// Draws a roadmap from left to right: boxes with names and bars, joined by lines with rounded
/// bends.
record RoadmapDrawing(LayeredGraphLayout layout) {
    private static final double WIDTH = 138;
    private static final double HEIGHT = 66;
    private static final int LETTERS_PER_LINE = 15;
    private static final double PADDING = 10;
    private static final double LINE = 15;
    private static final double SIGN = 20;
    private static final double COUNT = 56;

    static RoadmapDrawing of(Roadmap roadmap) {
        List<Node> nodes = roadmap.topics().stream()
                .map(topic -> new Node(topic.id(), WIDTH, HEIGHT))
                .toList();
        List<Edge> edges = roadmap.topics().stream()
                .flatMap(topic -> topic.prerequisites().stream().map(id -> new Edge(id, topic.id())))
                .toList();
        return new RoadmapDrawing(LayeredGraphLayout.of(nodes, edges, Direction.RIGHT, new Spacing(46, 12, 9)));
    }

    /// @param topics those of the roadmap that was laid out
    RoadmapView.Drawn with(List<RoadmapView.Topic> topics) {
        Map<String, RoadmapView.Topic> byId = topics.stream().collect(Collectors.toMap(RoadmapView.Topic::id, t -> t));
        return new RoadmapView.Drawn(
                LayeredGraphLayout.number(Math.ceil(layout.width())),
                LayeredGraphLayout.number(Math.ceil(layout.height())),
                layout.boxes().stream()
                        .flatMap(box ->
                                Optional.ofNullable(byId.get(box.id())).stream().map(topic -> node(box, topic)))
                        .toList(),
                layout.lines().stream().map(LayeredGraphLayout.Line::path).toList());
    }

    private RoadmapView.Node node(Box box, RoadmapView.Topic topic) {
        List<String> lines = lines(topic.name(), LETTERS_PER_LINE);
        double first = lines.size() == 1 ? 28 : 21;
        List<RoadmapView.Word> words = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            words.add(new RoadmapView.Word(lines.get(i), LayeredGraphLayout.number(first + i * LINE)));
        }
        double bar = box.width() - 2 * PADDING - SIGN - COUNT;
        double share = topic.total() == 0 ? 0 : (double) topic.solved() / topic.total();
        return new RoadmapView.Node(
                topic,
                LayeredGraphLayout.number(box.x()),
                LayeredGraphLayout.number(box.y()),
                LayeredGraphLayout.number(box.width()),
                LayeredGraphLayout.number(box.height()),
                words,
                LayeredGraphLayout.number(bar),
                LayeredGraphLayout.number(bar * share));
    }

    /// Wraps a long name onto two lines at a space.
    static List<String> lines(String name, int letters) {
        if (name.length() <= letters) {
            return List.of(name);
        }
        int at = name.lastIndexOf(' ', letters);
        return at <= 0 ? List.of(name) : List.of(name.substring(0, at), name.substring(at + 1));
    }
}
