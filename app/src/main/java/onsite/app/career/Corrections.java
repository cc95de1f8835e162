package onsite.app.career;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// The user's overrides for the guessed columns, statuses, date order and header of an imported table.
final class Corrections {
    /// The pseudo-status that skips matching lines.
    static final String SKIP = "skip";

    private final Map<String, Column> columns = new HashMap<>();
    private final Map<String, String> statuses = new HashMap<>();
    private Optional<TableDates.Order> order = Optional.empty();
    private boolean isFirstRowData;

    /// Normalizes case and whitespace.
    static String key(String name) {
        return name.strip().replaceAll("\\s+", " ").toLowerCase(Locale.ROOT);
    }

    void column(String name, Column column) {
        columns.put(key(name), column);
    }

    Optional<Column> column(String name) {
        return Optional.ofNullable(columns.get(key(name)));
    }

    /// @param id of a [Status], or [#SKIP]
    /// @return whether there is such an id
    boolean status(String text, String id) {
        boolean exists = id.equals(SKIP) || Status.withId(id).isPresent();
        if (exists) {
            statuses.put(key(text), id);
        }
        return exists;
    }

    Optional<String> status(String text) {
        return Optional.ofNullable(statuses.get(key(text)));
    }

    void order(TableDates.Order chosen) {
        order = Optional.of(chosen);
    }

    Optional<TableDates.Order> order() {
        return order;
    }

    void firstRowIsData() {
        isFirstRowData = true;
    }

    boolean isFirstRowData() {
        return isFirstRowData;
    }
}
