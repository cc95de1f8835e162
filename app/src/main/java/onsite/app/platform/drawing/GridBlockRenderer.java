package onsite.app.platform.drawing;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import onsite.app.platform.drawing.SvgPicture.Shape;

/// A grid or a table. A value that ends with a colon labels its row or column.
final class GridBlockRenderer {
    private static final int HEIGHT = 30;
    private static final int GAP = 2;

    private GridBlockRenderer() {}

    static SvgPicture of(List<String> lines) {
        List<List<DiagramCell>> rows = lines.stream().map(DiagramCell::read).toList();
        int columns = rows.getFirst().size();
        int width = DiagramCell.width(rows.stream().flatMap(List::stream).toList(), HEIGHT);
        List<Shape> shapes = new ArrayList<>();
        for (int row = 0; row < rows.size(); row++) {
            if (rows.get(row).size() != columns) {
                throw new IllegalArgumentException("Row '" + lines.get(row) + "' doesn't have " + columns + " values.");
            }
            for (int column = 0; column < columns; column++) {
                DiagramCell cell = rows.get(row).get(column);
                double x = 2 + column * (width + GAP);
                double y = 2 + row * (HEIGHT + GAP);
                boolean label = cell.text().endsWith(":");
                String style = cell.text().equals("#") ? "wall" : cell.mark().style();
                if (!label) {
                    shapes.add(new Shape.Box(x, y, width, HEIGHT, style));
                }
                if (!cell.isBlank() && !cell.text().equals(":")) {
                    shapes.add(new Shape.Label(
                            x + width / 2.0,
                            y + HEIGHT / 2.0,
                            label ? withoutColon(cell) : cell.text(),
                            label ? "note" : style));
                }
            }
        }
        return new SvgPicture(
                4 + columns * (width + GAP),
                4 + rows.size() * (HEIGHT + GAP),
                "Grid: " + rows.stream().map(GridBlockRenderer::row).collect(Collectors.joining("; ")),
                shapes);
    }

    private static String withoutColon(DiagramCell cell) {
        return cell.text().substring(0, cell.text().length() - 1);
    }

    private static String row(List<DiagramCell> cells) {
        return cells.stream()
                .filter(cell -> !cell.text().equals(":"))
                .map(cell -> cell.isBlank() ? "empty" : cell.text())
                .collect(Collectors.joining(" "));
    }
}
