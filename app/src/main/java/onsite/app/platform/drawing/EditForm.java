package onsite.app.platform.drawing;

import io.javalin.http.Context;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import onsite.exercise.KebabCaseEnum;
import onsite.simulation.design.ComponentKind;
import onsite.systemdesign.drawing.DiagramLayout.Position;

/// The fields that the whiteboard sends with an edit. All of them are optional.
record EditForm(Context context) {
    boolean has(String name) {
        return context.formParam(name) != null;
    }

    /// Exactly as it was typed; empty if it's missing.
    String text(String name) {
        return DiagramFormEdits.text(context, name);
    }

    /// Without spaces around it; empty if it's missing.
    String field(String name) {
        return text(name).strip();
    }

    /// The values of a field that was sent several times.
    List<String> all(String name) {
        return context.formParams(name);
    }

    /// The field `name`, on one line.
    String partName() {
        return field("name").replaceAll("[\\s\\p{Z}]+", " ").strip();
    }

    Optional<ComponentKind> kind() {
        return KebabCaseEnum.of(ComponentKind.class, field("kind"));
    }

    /// The fields `x` and `y`.
    Optional<Position> position() {
        return Position.parse(field("x"), field("y"));
    }

    /// The fields `x` and `y`, where they're the board's width and height in pixels.
    Position boardSize() {
        return position().orElse(new Position(1, 1));
    }

    /// Each `at`, with the `x` and `y` in the same place of their lists.
    SequencedMap<String, Position> positions() {
        List<String> ids = all("at");
        List<String> xs = all("x");
        List<String> ys = all("y");
        int complete = Math.min(ids.size(), Math.min(xs.size(), ys.size()));

        SequencedMap<String, Position> positions = new LinkedHashMap<>();
        for (int i = 0; i < complete; i++) {
            String id = ids.get(i);
            Position.parse(xs.get(i), ys.get(i)).ifPresent(position -> positions.put(id, position));
        }
        return positions;
    }
}
