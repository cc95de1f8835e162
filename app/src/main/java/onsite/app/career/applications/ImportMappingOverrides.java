package onsite.app.career.applications;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.text.ImportDateParser;
import onsite.exercise.text.HumanFormat;

/// The user's overrides for the guessed columns, statuses, date order and header of an imported table.
final class ImportMappingOverrides {
    /// The pseudo-status that skips matching lines.
    static final String SKIP = "skip";

    private final Map<String, ImportColumn> columns = new HashMap<>();
    private final Map<String, String> statuses = new HashMap<>();
    private Optional<ImportDateParser.Order> order = Optional.empty();
    private boolean isFirstRowData;

    /// Normalizes case and whitespace.
    static String key(String name) {
        return HumanFormat.oneLine(name).toLowerCase(Locale.ROOT);
    }

    void column(String name, ImportColumn column) {
        columns.put(key(name), column);
    }

    Optional<ImportColumn> column(String name) {
        return Optional.ofNullable(columns.get(key(name)));
    }

    /// @param id of a [ApplicationStatus], or [#SKIP]
    /// @return whether there is such an id
    boolean status(String text, String id) {
        boolean exists = id.equals(SKIP) || ApplicationStatus.withId(id).isPresent();
        if (exists) {
            statuses.put(key(text), id);
        }
        return exists;
    }

    Optional<String> status(String text) {
        return Optional.ofNullable(statuses.get(key(text)));
    }

    void order(ImportDateParser.Order chosen) {
        order = Optional.of(chosen);
    }

    Optional<ImportDateParser.Order> order() {
        return order;
    }

    void firstRowIsData() {
        isFirstRowData = true;
    }

    boolean isFirstRowData() {
        return isFirstRowData;
    }
}
