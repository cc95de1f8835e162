package onsite.app.platform.drawing;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.systemdesign.drawing.ClientArrow;
import onsite.systemdesign.drawing.DiagramShapeExtractor.Arrow;
import onsite.systemdesign.drawing.DiagramShapeExtractor.Shape;

/// An arrow between two shapes, with the words on it.
///
/// @param id selects it; a fallback has the id of its call
/// @param from and `to` are ids of shapes
/// @param text the label that somebody typed; may be empty
/// @param style its CSS classes
/// @param words the description for screen readers
public record CanvasArrow(
        String id, Role role, String from, String to, String text, List<String> rows, String style, String words) {
    public static final int ROW_HEIGHT = 14;

    /// The reason for an arrow.
    public enum Role {
        CLIENTS,
        CALL,
        FALLBACK
    }

    /// The arrows of a design. Leaves out those to unknown parts.
    ///
    /// @param entersAnywhere whether requests may take every arrow from the clients
    static List<CanvasArrow> all(String text, Map<String, Shape> parts, boolean entersAnywhere) {
        List<CanvasArrow> arrows = new ArrayList<>();
        for (ClientArrow arrow : ClientArrow.all(text)) {
            List<String> named = arrow.requestTypes(text);
            boolean isTaken = arrow.startsAtClients() ? entersAnywhere : arrow.isDelivery(text);
            List<String> types = named.isEmpty() && isTaken ? List.of("") : named;
            Optional.ofNullable(parts.get(arrow.part())).ifPresent(part -> arrows.add(atClients(arrow, types, part)));
        }
        for (Shape from : parts.values()) {
            for (Arrow call : from.arrows()) {
                Optional.ofNullable(parts.get(call.to())).ifPresent(to -> arrows.add(call(from, call, to)));
                Optional.ofNullable(parts.get(call.setting("fallback")))
                        .filter(to -> !from.calls(to.name()))
                        .ifPresent(to -> arrows.add(fallback(from, call, to)));
            }
        }
        return arrows.stream()
                .filter(arrow -> !arrow.from.equals(arrow.to))
                .distinct()
                .toList();
    }

    private static CanvasArrow atClients(ClientArrow arrow, List<String> types, Shape part) {
        String named = types.contains("") ? "" : String.join(", ", types);
        List<String> rows = wrapped(CanvasShape.joined("\n", arrow.label(), types.isEmpty() ? "not simulated" : named));
        String ends = arrow.startsAtClients() ? "Clients call " + part.label() : part.label() + " sends to clients";
        return new CanvasArrow(
                DesignCanvas.arrow(arrow.from(), arrow.to()),
                Role.CLIENTS,
                arrow.from(),
                arrow.to(),
                arrow.label(),
                rows,
                types.isEmpty() ? "unsimulated" : "",
                CanvasShape.joined(": ", ends, String.join(" ", rows)));
    }

    private static CanvasArrow call(Shape from, Arrow call, Shape to) {
        List<String> rows = wrapped(CanvasShape.joined(
                "\n", call.setting("label"), call.label(), call.policy(), call.isSimulated() ? "" : "not simulated"));
        String style = CanvasShape.joined(" ", call.waits() ? "" : "later", call.isSimulated() ? "" : "unsimulated");
        String words = CanvasShape.joined(": ", from.label() + " calls " + to.label(), String.join(" ", rows));
        return new CanvasArrow(
                DesignCanvas.arrow(from.name(), to.name()),
                Role.CALL,
                from.name(),
                to.name(),
                call.setting("label"),
                rows,
                style,
                words);
    }

    private static CanvasArrow fallback(Shape from, Arrow call, Shape to) {
        return new CanvasArrow(
                DesignCanvas.arrow(from.name(), call.to()),
                Role.FALLBACK,
                from.name(),
                to.name(),
                "",
                List.of("fallback"),
                "later",
                from.label() + " falls back to " + to.label());
    }

    private static List<String> wrapped(String text) {
        return CanvasShape.Font.NOTE.wrap(text).stream()
                .map(CanvasShape.Row::text)
                .toList();
    }

    int labelWidth() {
        return rows.stream().mapToInt(CanvasShape.Font.NOTE::width).max().orElse(0);
    }

    int labelHeight() {
        return rows.size() * ROW_HEIGHT;
    }
}
