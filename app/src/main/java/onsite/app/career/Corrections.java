package onsite.app.career;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// What a person said about their table. It overrules what Onsite would take the table to mean.
final class Corrections {
    /// The id that leaves out the lines with a status.
    static final String SKIP = "skip";

    private final Map<String, Column> columns = new HashMap<>();
    private final Map<String, String> statuses = new HashMap<>();
    private Optional<TableDates.Order> order = Optional.empty();
    private boolean isFirstRowData;

    /// Equal for names that differ only in case and spaces.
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
