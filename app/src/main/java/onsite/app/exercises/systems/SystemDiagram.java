package onsite.app.exercises.systems;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.platform.drawing.DiagramSequence;
import onsite.app.platform.drawing.SvgPicture;
import onsite.app.platform.drawing.SvgPicture.Shape;
import onsite.systems.run.SystemGuide;
import onsite.systems.run.SystemGuide.Fault;

/// A diagram of the components on the request path, with each one's active faults.
///
/// @param layers a request passes through one component of each, from first to last
public record SystemDiagram(List<List<Part>> layers) {
    /// @param trouble the fault's effect, such as `+200 ms`; empty if it's healthy
    public record Part(String name, String trouble) {
        boolean isBroken() {
            return !trouble.isEmpty();
        }

        boolean isDown() {
            return trouble.equals(DOWN);
        }
    }

    private static final String DOWN = "down";
    private static final int WIDTH = 112;
    private static final int HEIGHT = 44;
    private static final int BETWEEN = 40;
    private static final int BESIDE = 10;
    private static final int EDGE = 2;
    private static final int TIP = 5;

    /// @param faults that are switched on
    /// @param servers whether each is up
    static SystemDiagram of(SystemGuide guide, List<Fault> faults, List<Boolean> servers) {
        return new SystemDiagram(guide.parts().stream()
                .map(layer -> layer.stream()
                        .flatMap(name -> parts(name, faults, servers))
                        .toList())
                .toList());
    }

    /// Expands `Servers` into one component per server.
    private static Stream<Part> parts(String name, List<Fault> faults, List<Boolean> servers) {
        if (!SystemGuide.ONE_PER_SERVER.contains(name)) {
            return Stream.of(new Part(name, trouble(faults, List.of(name))));
        }
        return IntStream.rangeClosed(1, servers.size()).mapToObj(number -> {
            String one = name.substring(0, name.length() - 1) + " " + number;
            return new Part(one, servers.get(number - 1) ? trouble(faults, List.of(name, one)) : DOWN);
        });
    }

    private static String trouble(List<Fault> faults, List<String> names) {
        return faults.stream()
                .filter(fault -> names.contains(fault.part()))
                .map(Fault::effect)
                .collect(Collectors.joining(", "));
    }

    /// The components that are up, but degraded.
    public List<Part> troubled() {
        return layers.stream()
                .flatMap(List::stream)
                .filter(part -> part.isBroken() && !part.isDown())
                .toList();
    }

    /// @param down whether requests go down instead of to the right, for narrow screens
    public DiagramSequence draw(boolean down) {
        int most = layers.stream().mapToInt(List::size).max().orElse(0);
        int length = layers.size() * (down ? HEIGHT : WIDTH) + (layers.size() - 1) * BETWEEN;
        int breadth = most * (down ? WIDTH : HEIGHT) + (most - 1) * BESIDE;
        List<Shape> shapes = new ArrayList<>();
        for (int i = 1; i < layers.size(); i++) {
            for (int from = 0; from < layers.get(i - 1).size(); from++) {
                for (int to = 0; to < layers.get(i).size(); to++) {
                    Part sender = layers.get(i - 1).get(from);
                    Part receiver = layers.get(i).get(to);
                    boolean cut = sender.isDown() || receiver.isDown();
                    shapes.add(new Shape.Line(
                            arrow(box(i - 1, from, breadth, down), box(i, to, breadth, down), down),
                            cut ? "off" : receiver.isBroken() ? "bad" : ""));
                }
            }
        }
        for (int i = 0; i < layers.size(); i++) {
            for (int j = 0; j < layers.get(i).size(); j++) {
                add(layers.get(i).get(j), box(i, j, breadth, down), shapes);
            }
        }
        return new DiagramSequence(List.of(new DiagramSequence.Step(
                new SvgPicture(
                        (down ? breadth : length) + 2 * EDGE,
                        (down ? length : breadth) + 2 * EDGE,
                        description(),
                        shapes),
                "")));
    }

    private Shape.Box box(int layer, int number, int breadth, boolean down) {
        Part part = layers.get(layer).get(number);
        int size = down ? WIDTH : HEIGHT;
        int count = layers.get(layer).size();
        double first = (breadth - count * size - (count - 1) * BESIDE) / 2.0;
        double across = EDGE + first + number * (size + BESIDE);
        double along = EDGE + layer * ((down ? HEIGHT : WIDTH) + BETWEEN);
        return new Shape.Box(down ? across : along, down ? along : across, WIDTH, HEIGHT, part.isBroken() ? "bad" : "");
    }

    private static void add(Part part, Shape.Box box, List<Shape> shapes) {
        double x = box.x() + WIDTH / 2.0;
        double y = box.y() + HEIGHT / 2.0;
        shapes.add(box);
        shapes.add(new Shape.Label(x, part.isBroken() ? y - 8 : y, part.name(), box.style()));
        if (part.isBroken()) {
            shapes.add(new Shape.Label(x, y + 9, part.trouble(), "note bad"));
        }
    }

    private static String arrow(Shape.Box from, Shape.Box to, boolean down) {
        if (down) {
            double x = to.x() + WIDTH / 2.0;
            double y = to.y() - 2;
            double start = from.y() + HEIGHT;
            String line = "M%s %sV%sH%sV%s".formatted(from.x() + WIDTH / 2.0, start, start + BETWEEN / 2.0, x, y);
            return line + tip(x, y, x + TIP, y - TIP);
        }
        double x = to.x() - 2;
        double y = to.y() + HEIGHT / 2.0;
        double start = from.x() + WIDTH;
        String line = "M%s %sH%sV%sH%s".formatted(start, from.y() + HEIGHT / 2.0, start + BETWEEN / 2.0, y, x);
        return line + tip(x, y, x - TIP, y + TIP);
    }

    /// An arrowhead at `x` and `y`. One of its sides always ends at the upper left.
    private static String tip(double x, double y, double otherX, double otherY) {
        return "M%s %sL%s %sL%s %s".formatted(x - TIP, y - TIP, x, y, otherX, otherY);
    }

    private String description() {
        return layers.stream()
                .map(layer -> layer.stream().map(Part::name).collect(Collectors.joining(", ")))
                .collect(Collectors.joining("; ", "Where requests go: ", "."));
    }
}
