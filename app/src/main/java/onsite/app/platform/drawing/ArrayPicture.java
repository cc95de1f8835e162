package onsite.app.platform.drawing;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import onsite.app.platform.drawing.DiagramSequence.Step;
import onsite.app.platform.drawing.SvgPicture.Shape;

/// An array, with the names of pointers below its elements.
final class ArrayPicture {
    private static final int HEIGHT = 34;
    private static final int GAP = 3;
    private static final int LINE = 16;

    private ArrayPicture() {}

    private record Pointer(String name, int index) {}

    /// @param line such as `3 [5 8] 9 | left 1, right 2 | the sum is 13`
    static Step step(String line) {
        String[] parts = line.split("\\|", -1);
        List<DiagramCell> cells = DiagramCell.read(parts[0]);
        List<Pointer> pointers = parts.length > 1 ? pointers(parts[1], cells.size()) : List.of();
        return new Step(picture(cells, pointers), parts.length > 2 ? parts[2].strip() : "");
    }

    /// An index may be the length of the array, which is one past its end.
    private static List<Pointer> pointers(String text, int length) {
        List<Pointer> pointers = new ArrayList<>();
        for (String pointer : text.strip().split("\\s*,\\s*")) {
            if (pointer.isEmpty()) {
                continue;
            }
            int space = pointer.lastIndexOf(' ');
            String index = pointer.substring(space + 1);
            if (space < 1 || !index.matches("\\d{1,3}") || Integer.parseInt(index) > length) {
                throw new IllegalArgumentException(
                        "'" + pointer + "' isn't a pointer. Write a name and an index: left 0");
            }
            pointers.add(new Pointer(pointer.substring(0, space), Integer.parseInt(index)));
        }
        return pointers;
    }

    private static SvgPicture picture(List<DiagramCell> cells, List<Pointer> pointers) {
        int name = pointers.stream()
                .mapToInt(pointer -> pointer.name.length())
                .max()
                .orElse(0);
        int width = DiagramCell.width(cells, Math.max(HEIGHT, 7 * name + 4));
        List<Shape> shapes = new ArrayList<>();
        for (int i = 0; i < cells.size(); i++) {
            DiagramCell cell = cells.get(i);
            double x = 2 + i * (width + GAP);
            String style = cell.mark().style();
            if (!cell.isBlank()) {
                shapes.add(new Shape.Box(x, 2, width, HEIGHT, style));
                shapes.add(new Shape.Label(x + width / 2.0, 2 + HEIGHT / 2.0, cell.text(), style));
            }
        }
        int places = cells.size();
        int rows = 0;
        for (int i = 0; i <= cells.size(); i++) {
            int index = i;
            List<Pointer> here = pointers.stream().filter(p -> p.index == index).toList();
            for (int row = 0; row < here.size(); row++) {
                double x = 2 + i * (width + GAP) + width / 2.0;
                double y = HEIGHT + 14 + row * LINE;
                shapes.add(new Shape.Label(x, y, here.get(row).name, "note on"));
                places = Math.max(places, i + 1);
            }
            rows = Math.max(rows, here.size());
        }
        return new SvgPicture(
                4 + places * (width + GAP), HEIGHT + 6 + rows * LINE, description(cells, pointers), shapes);
    }

    private static String description(List<DiagramCell> cells, List<Pointer> pointers) {
        String marked = cells.stream()
                .filter(cell -> cell.mark() == DiagramCell.Mark.ON)
                .map(DiagramCell::text)
                .collect(Collectors.joining(", "));
        return "Array: "
                + cells.stream().map(DiagramCell::text).collect(Collectors.joining(", "))
                + (marked.isEmpty() ? "" : ". Marked: " + marked)
                + pointers.stream()
                        .map(pointer -> ". " + pointer.name + " is at index " + pointer.index)
                        .collect(Collectors.joining());
    }
}
