package onsite.app.exercises.labs;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import onsite.app.exercises.labs.NarrativeBuilder.Span;
import onsite.app.exercises.labs.NarrativeLine.Mark;
import onsite.app.exercises.labs.ReplayNarrative.Arrow;
import onsite.app.platform.html.Html;
import onsite.app.platform.text.DisplaySanitizer;

/// Renders a story as an SVG space-time diagram: one lane per server, with time running down.
///
/// Each row has its own SVG in percent coordinates, so that it fits beside text of any height without a script. A
/// message that arrives in a later row runs alongside its receiver's lane.
record SpaceTimeDiagram(ReplayNarrative story) {
    private static final int TOP = 0;
    private static final int SENT = 30;
    private static final int MIDDLE = 50;
    private static final int DESCENT = 40;
    private static final int BOTTOM = 100;

    /// The distance from the receiver's lane at which a message waits, or is lost, in lane widths.
    private static final double BESIDE = 0.25;

    private static final double LOST = 0.45;

    /// Rows with more labels have room only for dots.
    private static final int LABELS_MAX = 5;

    /// The names above the lanes.
    Html head() {
        var shapes = new LinkedHashSet<String>();
        for (String tip : List.of("tip", "tip-followed")) {
            shapes.add(
                    "<marker id=\""
                            + tip
                            + "\" markerUnits=\"userSpaceOnUse\" orient=\"auto\" overflow=\"visible\"><path d=\"M-8 -4L-1 0L-8 4\"/></marker>");
        }
        for (String lane : story.lanes()) {
            shapes.add("<text x=\"%s\" y=\"65%%\">%s</text>"
                    .formatted(x(lane, 0), Html.escaped(lane).text()));
        }
        return svg(shapes);
    }

    Html row(int row) {
        var shapes = new LinkedHashSet<String>();
        spans(row, Span.Kind.CUT, "cut-off", shapes);
        story.lanes().forEach(lane -> shapes.add(line("alive", x(lane, 0), TOP, x(lane, 0), BOTTOM)));
        spans(row, Span.Kind.ASKED, "awaited", shapes);
        spans(row, Span.Kind.PAUSED, "gone", shapes);
        spans(row, Span.Kind.PAUSED, "asleep", shapes);
        spans(row, Span.Kind.DOWN, "gone", shapes);
        for (Span span : story.spans()) {
            if (span.kind() == Span.Kind.DOWN && span.from() == row) {
                shapes.add(cross(x(span.server(), 0), MIDDLE));
            }
        }
        var messages = new LinkedHashMap<String, Set<Integer>>();
        for (Arrow arrow : story.arrows()) {
            if (arrow.sent() <= row && row <= arrow.handled() && isShown(arrow)) {
                for (String shape : arrow(arrow, row)) {
                    messages.computeIfAbsent(shape, _ -> new TreeSet<>())
                            .addAll(List.of(arrow.sent(), arrow.handled()));
                }
            }
        }
        messages.forEach((shape, rows) -> shapes.add("<g data-rows=\"%s\">%s</g>"
                .formatted(rows.stream().map(String::valueOf).collect(Collectors.joining(" ")), shape)));
        List<Mark> marks = story.rows().get(row).marks();
        marks.forEach(mark -> shapes.add(pill(mark, marks.size() <= LABELS_MAX)));
        return svg(shapes);
    }

    private boolean isShown(Arrow arrow) {
        return !story.rows().get(arrow.sent()).folded()
                || (arrow.handled() != NarrativeBuilder.NEVER
                        && !story.rows().get(arrow.handled()).folded());
    }

    private void spans(int row, Span.Kind kind, String style, Set<String> shapes) {
        for (Span span : story.spans()) {
            if (span.kind() == kind && span.from() <= row && row <= span.to() && span.from() < span.to()) {
                String x = x(span.server(), 0);
                shapes.add(line(style, x, span.from() == row ? MIDDLE : TOP, x, span.to() == row ? MIDDLE : BOTTOM));
            }
        }
    }

    /// The segment of a message's arrow in this row. Messages on the same path share their shapes.
    private List<String> arrow(Arrow arrow, int row) {
        boolean leftward = story.lanes().indexOf(arrow.to()) <= story.lanes().indexOf(arrow.from());
        String from = x(arrow.from(), 0);
        double distance = arrow.fate() == Arrow.Fate.LOST ? LOST : BESIDE;
        String beside = x(arrow.to(), leftward ? distance : -distance);
        String to = x(arrow.to(), 0);
        int start = story.rows().get(row).marks().isEmpty() ? SENT : MIDDLE;
        int end = start + DESCENT;
        if (arrow.sent() == arrow.handled()) {
            return switch (arrow.fate()) {
                case HANDLED -> List.of(line("message tipped", from.equals(to) ? beside : from, start, to, end));
                case LOST -> List.of(line("message dropped", from, start, beside, end), cross(beside, end));
                case OPEN -> List.of(line("message", from, start, beside, end));
            };
        }
        if (row == arrow.sent()) {
            return List.of(line("message", from, start, beside, BOTTOM));
        }
        return List.of(
                row == arrow.handled()
                        ? line("message tipped", beside, TOP, to, start)
                        : line("message", beside, TOP, beside, BOTTOM));
    }

    private static String line(String style, String x1, int y1, String x2, int y2) {
        return "<line class=\"%s\" x1=\"%s\" y1=\"%s%%\" x2=\"%s\" y2=\"%s%%\"/>".formatted(style, x1, y1, x2, y2);
    }

    private static String cross(String x, int y) {
        return "<svg x=\"%s\" y=\"%s%%\"><path class=\"cross\" d=\"M-4 -4l8 8M4 -4l-8 8\"/></svg>".formatted(x, y);
    }

    private String pill(Mark mark, boolean labeled) {
        int width = labeled ? Math.max(22, 8 * mark.label().length() + 12) : 14;
        int height = labeled ? 22 : 14;
        String style = switch (mark.kind()) {
            case USUAL -> "pill";
            case EVIDENCE -> "pill telling";
            case OFFENDING -> "pill offending";
        };
        return "<svg class=\"%s\" x=\"%s\" y=\"50%%\"><rect x=\"%s\" y=\"%s\" width=\"%s\" height=\"%s\" rx=\"11\"/><text y=\"4\">%s</text></svg>"
                .formatted(
                        style,
                        x(mark.server(), 0),
                        -width / 2,
                        -height / 2,
                        width,
                        height,
                        labeled
                                ? Html.escaped(DisplaySanitizer.of(mark.label()))
                                        .text()
                                : "");
    }

    private String x(String lane, double offset) {
        double share =
                (story.lanes().indexOf(lane) + 0.5 + offset) / story.lanes().size();
        return String.format(Locale.ROOT, "%.1f%%", 100 * share);
    }

    private Html svg(Set<String> shapes) {
        int lanes = story.lanes().size();
        int width = lanes * (lanes <= 4 ? 64 : lanes <= 7 ? 50 : 28);
        return new Html("<svg class=\"lanes\" width=\"%s\" aria-hidden=\"true\">%s</svg>"
                .formatted(width, String.join("", shapes)));
    }
}
