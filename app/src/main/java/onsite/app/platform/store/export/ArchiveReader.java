package onsite.app.platform.store.export;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import onsite.app.platform.store.ColumnCodecs;
import onsite.app.platform.store.DiskFullException;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.StatementCache;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.StoreException;
import onsite.app.platform.store.database.SqliteBackend;
import onsite.app.platform.text.DisplaySanitizer;
import onsite.app.platform.text.TextLayout;
import onsite.migrations.ExportFormat;
import onsite.migrations.Migrations;
import org.flywaydb.core.api.FlywayException;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.result.RowView;

/// Loads an export into an empty SQLite database that has the tables of the export's version, and
/// migrates that database. So only migrations need to know what older tables looked like.
final class ArchiveReader implements AutoCloseable {

    private static final int SENTENCE_MAX = 160;

    private final String name;
    private final ArchiveRowValidator check;
    private final HikariDataSource source = SqliteBackend.temporary();
    private final Migrations migrations;
    private ExportFormat format = new ExportFormat(0);
    private int version;

    /// Empty if the database gets the judgements themselves.
    private Optional<ExportJudgementIndex> spans;

    /// The line on which each entry begins.
    private final List<Integer> lines = new ArrayList<>();

    /// @param name of the document, for error messages
    /// @param spans to leave the judgements in the document, if its version allows that
    ArchiveReader(String name, ArchiveRowValidator check, Optional<ExportJudgementIndex> spans, Migrations migrations) {
        this.migrations = migrations;
        this.spans = spans;
        this.name = name;
        this.check = check;
    }

    @Override
    public void close() {
        source.close();
    }

    /// Reads and validates the document, after [#readHead].
    ///
    /// @return a temporary store with the contents in [Store#journal()]; closed with this reader
    Store load(JsonParser parser) throws IOException {
        format = new ExportFormat(version);
        int tables = format.tables();
        if (tables > Integer.parseInt(Migrations.NEWEST)) {
            throw new StoreException(
                    "%s has version %s, but this Onsite reads versions up to %s. Update Onsite, and import it again."
                            .formatted(name, version, Migrations.NEWEST));
        }
        if (!format.hasFinalJudgements()) {
            spans = Optional.empty();
        }
        if (!migrations.create(source, tables)) {
            throw damaged(": no Onsite exports version " + version);
        }
        Jdbi.create(source).useTransaction(handle -> loadTables(handle, parser));
        try {
            migrations.sqlite(source, "latest").migrate();
        } catch (FlywayException e) {
            throw DiskFullException.caused(e) ? e : damaged(": its rows can't be migrated");
        }
        var store = new Store(new SqliteBackend(Path.of(name), Duration.ZERO), source, Optional.empty(), migrations);
        store.read(handle -> {
            for (ArchiveTable part : ArchiveTable.ALL) {
                boolean passed = spans.isPresent() && part.name().equals("judgements");
                check(handle, passed ? part.withoutRecord() : part);
            }
            return true;
        });
        return store;
    }

    /// Resolves the `judgement` column of [#load]'s result to its text.
    String judgement(String column) {
        return spans.map(each -> each.text(column)).orElse(column);
    }

    private void check(Handle handle, ArchiveTable part) {
        int[] index = {0};
        part.query(handle, PersonId.LOCAL)
                .map((RowView row) -> {
                    Optional<String> damage = check.damage(part, row);
                    if (damage.isPresent()) {
                        String kind = part.columns().contains("kind") ? " of kind '" + row.getColumn("kind") + "'" : "";
                        int line = part.name().equals("entries") && index[0] < lines.size() ? lines.get(index[0]) : 0;
                        throw damaged(part.name(), index[0], line, kind, damage.get());
                    }
                    return index[0]++;
                })
                .forEach(_ -> {});
    }

    /// Finds the format and the version, wherever they are.
    void readHead(JsonParser parser) throws IOException {
        if (parser.nextToken() != JsonToken.START_OBJECT) {
            throw foreign("it isn't a JSON object");
        }
        boolean hasFormat = false;
        boolean hasVersion = false;
        while (!(hasFormat && hasVersion) && parser.nextToken() == JsonToken.FIELD_NAME) {
            String key = parser.currentName();
            parser.nextToken();
            if (key.equals("format")) {
                hasFormat = ExportArchive.FORMAT.equals(parser.getText());
            } else if (key.equals("version")) {
                hasVersion = true;
                version = parser.getValueAsInt(0);
            }
            parser.skipChildren();
        }
        if (!hasFormat) {
            throw foreign("it doesn't have \"format\": \"" + ExportArchive.FORMAT + "\"");
        }
        if (!hasVersion) {
            throw damaged(": 'version' is missing");
        }
    }

    private void loadTables(Handle handle, JsonParser parser) throws IOException {
        handle.execute("pragma defer_foreign_keys = on"); // the lists can come in any order
        parser.nextToken();
        Map<String, TableSchema> tables = new TreeMap<>(TableSchema.all(handle));
        if (tables.containsKey("entries")) { // since then, not every table is part of a journal
            tables.keySet()
                    .retainAll(ArchiveTable.ALL.stream().map(ArchiveTable::name).toList());
        }
        Set<String> lists = new HashSet<>();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String list = parser.currentName();
            parser.nextToken();
            try (var statements = new StatementCache(handle)) {
                if (loadList(statements, parser, list, tables)) {
                    lists.add(list);
                }
            }
        }
        if (parser.nextToken() != null) {
            throw foreign("there is more text after its JSON object");
        }
        for (String list : format.requiredLists(tables.keySet())) {
            if (!lists.contains(list)) {
                throw damaged(": its list '" + list + "' is missing");
            }
        }
        // An export leaves out a damaged submission, but not its verdict.
        handle.execute("delete from judgements where submission not in (select id from submissions)");
        Optional<String> orphans = handle.createQuery("pragma foreign_key_check")
                .map((row, _) -> "a row of '%s' belongs to one that's missing from '%s'"
                        .formatted(row.getString("table"), row.getString("parent")))
                .findFirst();
        if (orphans.isPresent()) {
            throw damaged(": " + orphans.get());
        }
    }

    /// @return whether it is a list of rows
    private boolean loadList(StatementCache statements, JsonParser parser, String list, Map<String, TableSchema> tables)
            throws IOException {

        TableSchema table = tables.get(format.table(list));
        if (table == null) {
            if (!format.hasRows()
                    || Set.of("format", "version", "at", ExportArchive.DAMAGED).contains(list)) {
                parser.skipChildren();
                return false;
            }
            throw damaged(": version " + version + " has no table " + DisplaySanitizer.quoted(list));
        }
        if (parser.currentToken() != JsonToken.START_ARRAY) {
            throw damaged(": '" + list + "' must be a list");
        }
        for (int i = 0; parser.nextToken() != JsonToken.END_ARRAY; i++) {
            int line = parser.currentTokenLocation().getLineNr();
            if (list.equals("entries")) {
                lines.add(line);
            }
            try {
                if (!format.hasRows()) {
                    JsonNode json = parser.readValueAsTree();
                    for (ExportFormat.Row row : format.rows(list, json)) {
                        Objects.requireNonNull(tables.get(row.table())).insert(statements, row.values());
                    }
                } else {
                    table.insert(statements, row(parser, table));
                }
            } catch (IllegalArgumentException e) {
                throw damaged(list, i, line, "", String.valueOf(e.getMessage()));
            }
        }
        return true;
    }

    /// Reads flat rows and small JSON only, so that a single row can't fill the memory.
    private Map<String, Object> row(JsonParser parser, TableSchema table) throws IOException {
        if (parser.currentToken() != JsonToken.START_OBJECT) {
            throw new IllegalArgumentException("a row must be a JSON object");
        }
        Map<String, Object> row = new HashMap<>();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String column = table.column(parser.currentName()).name();
            JsonToken token = parser.nextToken();
            if (spans.isPresent() && column.equals("judgement")) {
                row.put(column, spans.get().pass(parser));
                continue;
            }
            switch (token) {
                case VALUE_STRING -> row.put(column, parser.getText());
                case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> row.put(column, parser.getNumberValue());
                case VALUE_NULL -> row.remove(column);
                case START_OBJECT, START_ARRAY -> row.put(column, json(parser, column));
                default -> throw new IllegalArgumentException("'" + column + "' must be text or a number");
            }
        }
        return row;
    }

    private String json(JsonParser parser, String column) throws IOException {
        if (!format.nestsJson() || !ArchiveTable.JSON.contains(column)) {
            throw new IllegalArgumentException("'" + column + "' must be text or a number");
        }
        var text = new StringWriter();
        try (JsonGenerator json = ColumnCodecs.JSON.createGenerator(text)) {
            do {
                json.copyCurrentEventExact(parser);
            } while (!json.getOutputContext().inRoot() && parser.nextToken() != null);
        }
        return text.toString();
    }

    private StoreException foreign(String why) {
        return new StoreException(name + " isn't an Onsite export: " + why + ".");
    }

    /// @param line on which the row begins; 0 if that's unknown
    private StoreException damaged(String list, int index, int line, String kind, String sentence) {
        String words = TextLayout.cut(sentence, SENTENCE_MAX); // it may quote the file
        String fix = line == 0 ? "" : (words.endsWith(".") ? "" : ".") + " Fix or delete the record at line " + line;
        return damaged(" at " + list + "[" + index + "]" + kind + ": " + words + fix);
    }

    private StoreException damaged(String what) {
        String end = what.endsWith(".") ? " " : ". ";
        return new StoreException(name + " is damaged" + what + end + "Nothing was imported.");
    }
}
