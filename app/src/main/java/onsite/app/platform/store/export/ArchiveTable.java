package onsite.app.platform.store.export;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import onsite.app.platform.store.ColumnCodecs;
import onsite.app.platform.store.DraftStore;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.store.SubmissionLog;
import onsite.app.platform.text.DisplaySanitizer;
import onsite.app.platform.text.JudgementJson;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.result.RowView;
import org.jdbi.v3.core.statement.Query;

/// One table of an export.
///
/// @param columns the exported columns
/// @param rows the SQL after `from`
/// @param record validates a row by building its record, which throws if it's damaged
public record ArchiveTable(String name, List<String> columns, String rows, Consumer<RowView> record) {
    /// Columns whose text is JSON. An export contains it as it is.
    static final Set<String> JSON = Set.of("body", "files", "inputs", "judgement");

    private static final Set<String> NUMBERS = Set.of("at", "version", "aside");

    public static final List<ArchiveTable> ALL = List.of(
            new ArchiveTable(
                    "entries",
                    List.of("kind", "id", "body", "at"),
                    "entries where person = :person" + MergeUndo.PORTABLE + "order by n",
                    row -> JournalEntryKind.named(row.getColumn("kind", String.class))
                            .check(row.getColumn("body", String.class))),
            new ArchiveTable(
                    "submissions",
                    List.of("id", "exercise", "language", "files", "stated_time", "scope", "inputs", "at"),
                    "submissions where person = :person and id not in " + MergeUndo.MARKED + " order by n",
                    row -> {
                        row.getColumn("id", SubmissionId.class);
                        SubmissionLog.submitted(row);
                        SubmissionLog.scope(row);
                    }),
            new ArchiveTable(
                    "judgements",
                    List.of("submission", "verdict", "judgement", "at"),
                    "judgements where submission in"
                            + " (select id from submissions where person = :person)"
                            + " and submission not in " + MergeUndo.MARKED + " order by submission",
                    row -> JudgementJson.read(row.getColumn("judgement", String.class))),
            new ArchiveTable(
                    "drafts",
                    List.of("place", "language", "source", "stated_time", "at", "version", "aside"),
                    "drafts where person = :person order by n",
                    DraftStore::check));

    /// Checks column types too, because SQLite doesn't enforce them.
    ///
    /// @throws RuntimeException if the row is damaged
    public void check(RowView row) {
        for (String column : columns) {
            Object value = row.getColumn(column);
            boolean fits = value == null
                    || (NUMBERS.contains(column)
                            ? value instanceof Integer || value instanceof Long
                            : value instanceof String text && (!JSON.contains(column) || isContainer(column, text)));
            if (!fits) {
                throw new IllegalArgumentException("'" + column + "' can't be " + DisplaySanitizer.quoted(value));
            }
        }
        record.accept(row);
    }

    /// For rows whose records have been checked already.
    ArchiveTable withoutRecord() {
        return new ArchiveTable(name, columns, rows, _ -> {});
    }

    /// Only checks the first character of long values, which the records parse anyway.
    private static boolean isContainer(String column, String json) {
        return (json.startsWith("{") && !column.equals("inputs"))
                || ColumnCodecs.json(json).isContainerNode();
    }

    Query query(Handle handle, PersonId person) {
        return handle.createQuery("select " + String.join(", ", columns) + " from " + rows)
                .bind("person", person.n())
                .setFetchSize(1000);
    }
}
