package onsite.app.study.importpreview;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.text.TextLayout;

/// An input beside how Onsite read it, one row for each line, file or box.
///
/// @param columns of the input; empty unless it's a table
/// @param rows the first ones
/// @param more how many rows aren't shown
/// @param suggestions for the rows whose reading is typed
public record SideBySide(List<Column> columns, List<Row> rows, int more, List<String> suggestions) {
    public static final SideBySide NONE = of(List.of(), List.of(), List.of());

    private static final int ROWS_MAX = 500;
    private static final int CELL_LENGTH_MAX = 120;

    /// @param key of the question about what it holds
    public record Column(String name, String key) {}

    /// A check box, which sends one of two answers.
    public record Toggle(String key, String label, boolean isOn, String on, String off) {}

    /// @param cells one for each column, or else the whole original
    /// @param key of a question, or for [ImportAnswers#typed]; empty if the reading can't be changed
    /// @param reading empty if the row is left out
    /// @param note such as why it's left out; may be empty
    public record Row(List<String> cells, String key, String reading, String note, Optional<Toggle> toggle) {
        public Row {
            cells = cells.stream()
                    .map(cell -> TextLayout.cut(cell, CELL_LENGTH_MAX))
                    .toList();
        }
    }

    public static SideBySide of(List<Column> columns, List<Row> all, List<String> suggestions) {
        List<Row> shown = all.stream().limit(ROWS_MAX).toList();
        return new SideBySide(columns, shown, all.size() - shown.size(), suggestions);
    }

    /// False if only its columns have a meaning, as with cards.
    public boolean readsRows() {
        return rows.stream().anyMatch(row -> !row.key().isEmpty());
    }

    /// Whether it shows everything that the import adds or leaves out.
    public boolean isWhole() {
        return readsRows() && more == 0;
    }

    /// Whether a question has its place in this table.
    public boolean shows(String key) {
        return columns.stream().anyMatch(column -> column.key().equals(key))
                || rows.stream().anyMatch(row -> row.key().equals(key));
    }
}
