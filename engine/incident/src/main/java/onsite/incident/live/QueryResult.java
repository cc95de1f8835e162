package onsite.incident.live;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.incident.drill.Evidence;

/// Rows from the database: the result of a query, a plan, the queue, or the jobs.
///
/// @param kind `SQL`, `PLAN`, `QUEUE` or `JOBS`
/// @param sql the statement; empty for the queue and the jobs
/// @param rows at most 50
public record QueryResult(Evidence.Kind kind, String sql, List<String> columns, List<List<String>> rows) {
    public QueryResult {
        columns = List.copyOf(columns);
        rows = rows.stream().map(List::copyOf).toList();
    }

    /// Formats it with aligned columns, for a terminal.
    public String text() {
        List<List<String>> all =
                Stream.concat(Stream.of(columns), rows.stream()).toList();
        return all.stream()
                .map(row -> IntStream.range(0, row.size())
                        .mapToObj(at -> row.get(at)
                                + " ".repeat(width(all, at) - row.get(at).length()))
                        .collect(Collectors.joining("  "))
                        .stripTrailing())
                .collect(Collectors.joining("\n"));
    }

    private static int width(List<List<String>> rows, int column) {
        return rows.stream()
                .filter(row -> column < row.size())
                .mapToInt(row -> row.get(column).length())
                .max()
                .orElse(0);
    }

    /// Each row is a fact. Its amount is the number in its last column, or else 1.
    public Evidence evidence() {
        List<Evidence.Fact> facts = rows.stream()
                .filter(row -> !row.isEmpty())
                .map(row -> new Evidence.Fact(
                        String.join(" | ", row),
                        row.getLast().matches("\\d{1,9}") ? Integer.parseInt(row.getLast()) : 1))
                .toList();
        String title = switch (kind) {
            case QUEUE -> "The queue of confirmations";
            case JOBS -> "The jobs in the database";
            case PLAN -> "The plan of " + sql;
            default -> "The result of " + sql;
        };
        return new Evidence(kind, sql, "", title, facts);
    }
}
