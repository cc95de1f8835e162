package onsite.app.platform.drawing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// One or more pictures, such as an array before and after each step.
///
/// `content/problems/README.md` describes the syntax. `[3 4]` marks values, and `(3 4)` fades them.
///
/// @param steps in order, at least one
public record DiagramSequence(List<Step> steps) {

    /// @param note what happens here; may be empty
    public record Step(SvgPicture picture, String note) {}

    public DiagramSequence {
        steps = List.copyOf(steps);
        if (steps.isEmpty()) {
            throw new IllegalArgumentException("A drawing needs at least one line.");
        }
    }

    /// @param kind the word after the opening fence of a code block
    /// @return empty if this kind of block isn't a drawing
    /// @throws IllegalArgumentException if the text can't be drawn
    public static Optional<DiagramSequence> of(String kind, String text) {
        return switch (kind) {
            case "array" ->
                Optional.of(
                        new DiagramSequence(text.lines().map(ArrayPicture::step).toList()));
            case "grid" -> Optional.of(steps(text, GridBlockRenderer::of));
            case "tree" -> Optional.of(steps(text, TreePicture::of));
            case "graph" -> Optional.of(steps(text, GraphPicture::of));
            default -> Optional.empty();
        };
    }

    /// Steps are separated by an empty line. A line that starts with `|` is a note.
    private static DiagramSequence steps(String text, Function<List<String>, SvgPicture> picture) {
        List<Step> steps = new ArrayList<>();
        for (String part : text.strip().split("\n\\s*\n")) {
            List<String> lines =
                    part.lines().filter(line -> !line.startsWith("|")).toList();
            List<String> notes = part.lines()
                    .filter(line -> line.startsWith("|"))
                    .map(line -> line.substring(1).strip())
                    .toList();
            if (lines.isEmpty()) {
                throw new IllegalArgumentException("There's nothing to draw above '" + part + "'.");
            }
            steps.add(new Step(picture.apply(lines), String.join(" ", notes)));
        }
        return new DiagramSequence(steps);
    }
}
