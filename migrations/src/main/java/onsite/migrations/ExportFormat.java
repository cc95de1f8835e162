package onsite.migrations;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// How an export of some version is loaded into the tables that Onsite had then. Make one for each file.
public final class ExportFormat {
    /// Older exports embedded JSON as strings.
    private static final int JSON_SINCE = 211;

    public record Row(String table, Map<String, Object> values) {}

    private final int version;
    private final FirstExport first = new FirstExport();

    public ExportFormat(int version) {
        this.version = version;
    }

    /// The version of its tables.
    public int tables() {
        return hasRows() ? version : FirstExport.TABLES;
    }

    /// Whether its lists are tables. Otherwise, each record needs [#rows], and unknown lists are skipped.
    public boolean hasRows() {
        return version != FirstExport.VERSION;
    }

    /// The table with most of a list's data; it may not exist.
    public String table(String list) {
        return hasRows() ? list : FirstExport.table(list);
    }

    public List<Row> rows(String list, JsonNode record) {
        return first.rows(list, record);
    }

    /// The lists that it must have.
    public Set<String> requiredLists(Set<String> tables) {
        return hasRows() ? tables : FirstExport.REQUIRED;
    }

    /// Whether a column of JSON appears as JSON, and not as a string.
    public boolean nestsJson() {
        return version >= JSON_SINCE;
    }

    /// Whether no migration changes its judgements, so that they can be copied straight from the file.
    public boolean hasFinalJudgements() {
        return version >= Format234.VERSION;
    }
}
