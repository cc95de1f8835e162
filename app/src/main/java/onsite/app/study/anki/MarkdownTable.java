package onsite.app.study.anki;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jsoup.nodes.Element;

/// Converts a table of data to Markdown, with every cell in its column.
final class MarkdownTable {
    private static final int COLUMNS_MAX = 100;

    private MarkdownTable() {}

    /// Whether it only arranges blocks, as the tables of syntax highlighters do, or is too wide to be a grid.
    static boolean isLayout(Element table) {
        int columns = table.select("tr").stream()
                .mapToInt(Element::childrenSize)
                .max()
                .orElse(0);
        boolean hasListing = table.select("code, tt, kbd, samp").stream()
                .anyMatch(code -> code.is(":has(div, p, li, blockquote, hr, h1, h2, h3, h4, h5, h6)")
                        || code.wholeText().strip().contains("\n"));
        return hasListing
                || columns < 2
                || columns > COLUMNS_MAX
                || table.select("table, pre").size() > 1;
    }

    /// @param converter gives a cell's Markdown
    static String of(Element table, Function<Element, String> converter) {
        table.select("h1, h2, h3, h4, h5, h6, blockquote, hr").tagName("div"); // a cell can only hold lines
        List<List<String>> rows = new ArrayList<>();
        Map<Integer, Integer> takenUntilRow = new HashMap<>();
        for (Element row : table.select("tr")) {
            List<String> cells = new ArrayList<>();
            for (Element cell : row.children()) {
                while (cells.size() < COLUMNS_MAX && takenUntilRow.getOrDefault(cells.size(), 0) > rows.size()) {
                    cells.add("");
                }
                String text = converter.apply(cell).replace("|", "\\|").replaceAll(" *+\n+", "<br>");
                int width = cells.size() < COLUMNS_MAX ? span(cell, "colspan") : 1;
                for (int i = 0; i < width; i++) {
                    takenUntilRow.put(cells.size(), rows.size() + span(cell, "rowspan"));
                    cells.add(i == 0 ? text : "");
                }
            }
            rows.add(cells);
        }
        int columns = rows.stream().mapToInt(List::size).max().orElse(0);
        Element firstRow = table.expectFirst("tr");
        boolean hasHeader =
                firstRow.is("thead > tr") || !firstRow.select("th:last-child").isEmpty();
        List<String> header = hasHeader ? rows.removeFirst() : new ArrayList<>();
        header.addAll(Collections.nCopies(columns - header.size(), ""));
        rows.addAll(0, List.of(header, Collections.nCopies(columns, "---")));
        return rows.stream()
                .map(cells -> "| " + String.join(" | ", cells) + " |")
                .collect(Collectors.joining("\n"));
    }

    private static int span(Element cell, String attribute) {
        return cell.attr(attribute).matches("[1-9][0-9]?") ? Integer.parseInt(cell.attr(attribute)) : 1;
    }
}
