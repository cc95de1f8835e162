package onsite.app.platform.store.database;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jdbi.v3.core.Handle;

/// The rows of a damaged database that its recovered copy lacks. A table and its indexes are on different pages, so an
/// index can usually name the rows that were lost.
///
/// @param lost one line for each row, such as `the verdict on submission 01m8…`
/// @param complete false if the damage also hides what was there, so that more may be lost
/// @param rescued the number of its rows that the copy has
public record DataLossReport(List<String> lost, boolean complete, int rescued) {
    /// @param key SQL for a row's identifier
    /// @param line SQL for its description
    /// @param index covers the columns of both
    private record Source(String table, String key, String line, String index) {}

    private static final List<Source> SOURCES = List.of(
            new Source(
                    "submissions",
                    "n",
                    "'a submission for ' || exercise || ', '"
                            + " || strftime('%Y-%m-%d %H:%M UTC', at / 1000, 'unixepoch')",
                    "submissions_standings"),
            new Source(
                    "judgements", "submission", "'the verdict on submission ' || submission", "judgements_by_verdict"),
            new Source(
                    "entries",
                    "n",
                    "case when kind <> 'done' then 'a saved ' || replace(kind, '-', ' ') || ' entry'"
                            + " when id like 'card:%' then 'a card review' else 'a rating' end"
                            + " || case id when '' then '' else ' (' || id || ')' end",
                    "entries_of_id"),
            new Source("drafts", "n", "'a version of your ' || language || ' draft for ' || place", "drafts_of"));

    public DataLossReport {
        lost = List.copyOf(lost);
    }

    /// Identifies a row.
    record Key(String table, String key) {}

    /// All rows of an intact database. The result is mutable.
    static Set<Key> keys(Handle database) {
        Set<Key> keys = new HashSet<>();
        for (Source source : SOURCES) {
            database.createQuery("select " + source.key() + " from " + source.table())
                    .mapTo(String.class)
                    .forEach(key -> keys.add(new Key(source.table(), key)));
        }
        return keys;
    }

    static DataLossReport of(Path damaged, Set<Key> rescued) {
        List<String> lost = new ArrayList<>();
        boolean complete = true;
        for (Source source : SOURCES) {
            Map<String, String> had = new LinkedHashMap<>();
            complete &= read(damaged, source, "indexed by " + source.index(), had)
                    || read(damaged, source, "not indexed", had);
            had.keySet().removeIf(key -> rescued.contains(new Key(source.table(), key)));
            lost.addAll(had.values());
        }
        return new DataLossReport(lost, complete, rescued.size());
    }

    /// Collects rows until SQLite hits the damage.
    ///
    /// @return whether it read all rows
    private static boolean read(Path damaged, Source source, String how, Map<String, String> had) {
        try (Connection connection = SqliteBackend.connect(damaged, true);
                Statement statement = connection.createStatement()) {
            statement.execute("pragma writable_schema = on"); // tolerates a file that's too short
            statement.execute("pragma cell_size_check = on");
            try (ResultSet rows = statement.executeQuery(
                    "select %s, %s from %s %s".formatted(source.key(), source.line(), source.table(), how))) {
                while (rows.next()) {
                    had.put(
                            String.valueOf(rows.getString(1)),
                            Objects.requireNonNullElse(rows.getString(2), "one of your " + source.table())
                                    .replaceAll("\\p{Cc}", "?"));
                }
            }
            return true;
        } catch (SQLException e) {
            return false;
        }
    }
}
