package onsite.app.platform.files;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.commons.csv.CSVFormat;

/// The filled cells of one sheet, and their links. Rows and columns count from 0.
final class SheetTable {

    private static final CSVFormat TABS =
            CSVFormat.RFC4180.builder().setDelimiter('\t').get();
    private static final Pattern LINK_HEADER = Pattern.compile("(?i)\\b(links?|urls?)\\b");

    final String name;
    final boolean isHidden;
    boolean hasFloatingCheckBoxes;

    private final NavigableMap<Integer, List<String>> rows = new TreeMap<>();

    /// By column, and then by row.
    private final Map<Integer, Map<Integer, String>> links = new TreeMap<>();

    SheetTable(String name, boolean isHidden) {
        this.name = name;
        this.isHidden = isHidden;
    }

    String get(int row, int column) {
        List<String> cells = rows.getOrDefault(row, List.of());
        return column < cells.size() ? cells.get(column) : "";
    }

    void set(int row, int column, String text) {
        List<String> cells = rows.computeIfAbsent(row, _ -> new ArrayList<>());
        cells.addAll(Collections.nCopies(Math.max(0, column + 1 - cells.size()), ""));
        cells.set(column, text);
    }

    void link(int row, int column, String address) {
        if (address.matches("(?i)https?://\\S+") && !get(row, column).isEmpty()) {
            links.computeIfAbsent(column, _ -> new TreeMap<>()).put(row, address);
        }
    }

    /// A template has empty check boxes in all its rows.
    void dropUnusedRows() {
        rows.values().removeIf(cells -> cells.stream().allMatch(cell -> cell.isEmpty() || cell.equals("FALSE")));
    }

    int rowCount() {
        return rows.size();
    }

    long cellCount() {
        return rows.values().stream().mapToLong(SheetTable::filled).sum();
    }

    private static long filled(List<String> cells) {
        return cells.stream().filter(cell -> !cell.isEmpty()).count();
    }

    private int width() {
        return rows.values().stream().mapToInt(List::size).max().orElse(0);
    }

    /// The first row that's more than half as full as the fullest. Titles are above it.
    private int headerRow() {
        long most = rows.values().stream().mapToLong(SheetTable::filled).max().orElse(0);
        return rows.entrySet().stream()
                .filter(row -> 2 * filled(row.getValue()) > most)
                .findFirst()
                .orElseThrow()
                .getKey();
    }

    List<String> header() {
        return List.copyOf(rows.getOrDefault(headerRow(), List.of()));
    }

    /// Adds the rows below the header of a sheet that has the same header.
    void append(SheetTable other) {
        int header = other.headerRow();
        int shift = rows.lastKey() - header;
        other.rows.tailMap(header, false).forEach((row, cells) -> rows.put(row + shift, cells));
        other.links.forEach((column, addresses) -> addresses.forEach((row, address) -> {
            if (row > header) {
                link(row + shift, column, address);
            }
        }));
        hasFloatingCheckBoxes |= other.hasFloatingCheckBoxes;
    }

    /// An address replaces a text such as "Link". Any other text stays, and its address goes into a new column.
    void spellOutLinks() {
        int header = headerRow();
        boolean hasHeader = links.values().stream().noneMatch(addresses -> addresses.containsKey(header));
        links.forEach((column, addresses) -> {
            addresses.keySet().removeIf(row -> row < header || get(row, column).matches("(?i)https?://\\S+"));
            if (addresses.isEmpty()) {
                return;
            }
            String title = hasHeader ? get(header, column) : "";
            Set<String> texts = addresses.keySet().stream()
                    .map(row -> get(row, column))
                    .collect(Collectors.toCollection(TreeSet::new));
            boolean onlyLabels = texts.stream().allMatch(LINK_HEADER.asMatchPredicate())
                    || (LINK_HEADER.matcher(title).find() && texts.size() == 1 && addresses.size() > 1)
                    || LINK_HEADER.matcher(title).matches();
            int target = onlyLabels ? column : width();
            if (!onlyLabels && hasHeader) {
                set(header, target, (title + " link").strip());
            }
            addresses.forEach((row, address) -> set(row, target, address));
        });
    }

    /// With tabs. Empty rows stay, so that a line's number is its row's. Empty columns on the left don't.
    String text() {
        int width = width();
        int margin = 0;
        while (isEmpty(margin)) {
            margin++;
        }
        var text = new StringBuilder();
        int line = 0;
        for (int row : rows.keySet()) {
            List<String> cells = new ArrayList<>();
            for (int column = margin; column < width; column++) {
                cells.add(get(row, column));
            }
            XlsxReader.requireLength((long) text.length() + row - line);
            text.repeat('\n', row - line).append(TABS.format(cells.toArray()));
            line = row;
        }
        return text.append('\n').toString();
    }

    private boolean isEmpty(int column) {
        return rows.keySet().stream().allMatch(row -> get(row, column).isEmpty());
    }
}
