package onsite.app.anki;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.airlift.compress.MalformedInputException;
import io.airlift.compress.zstd.ZstdInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import onsite.app.anki.AnkiImport.Refused;
import onsite.app.store.DiskFullException;
import onsite.app.text.SizeLimit;
import org.sqlite.Collation;

/// Reads an `.apkg` or a `.colpkg`: a zip file with a SQLite collection, which newer versions
/// compress with zstd. A card's template says which fields are its question and its answer.
final class AnkiPackageReader {
    private static final SizeLimit UNPACKED =
            new SizeLimit(500, "an unpacked collection", "Export one deck at a time.");

    /// Newest format first: if it's present, the older files only hold a note that asks you to update Anki.
    private static final List<String> COLLECTIONS =
            List.of("collection.anki21b", "collection.anki21", "collection.anki2");

    /// `{{Back}}` or `{{cloze:Text}}`, but not `{{#Back}}`.
    private static final Pattern FIELD = Pattern.compile("\\{\\{([^{}#^/][^{}]*)\\}\\}");

    private record Template(String front, String back) {}

    private interface Rows {
        void take(ResultSet row) throws SQLException, IOException;
    }

    private final Connection database;
    private final Map<Long, List<String>> fieldNames = new HashMap<>();
    private final Map<Long, List<Template>> templates = new HashMap<>();

    private AnkiPackageReader(Connection database) {
        this.database = database;
    }

    /// @throws Refused if it isn't a package, or is damaged or too large
    static void read(Path file, Consumer<ImportedNote> notes) throws IOException {
        Path collection = Files.createTempFile("onsite-anki", ".anki2");
        try {
            unpack(file, collection);
            try (Connection database =
                    DriverManager.getConnection("jdbc:sqlite:" + collection.toUri() + "?immutable=1")) {
                new AnkiPackageReader(database).read(notes);
            }
        } catch (ZipException | EOFException | SQLException | JacksonException e) {
            throw damaged(e);
        } finally {
            Files.deleteIfExists(collection);
        }
    }

    private static Refused damaged(Exception cause) {
        return new Refused("This package is damaged or incomplete. Export it from Anki again.", cause);
    }

    private static void unpack(Path file, Path collection) throws IOException {
        try (var zip = new ZipFile(file.toFile());
                OutputStream out = Files.newOutputStream(collection)) {
            ZipEntry entry = COLLECTIONS.stream()
                    .map(zip::getEntry)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElseThrow(() -> new Refused("This zip file is neither an Anki package nor an Onsite export."));
            try (InputStream packed = zip.getInputStream(entry);
                    InputStream in = entry.getName().endsWith("b") ? new ZstdInputStream(packed) : packed) {
                if (!UNPACKED.copy(in, out)) {
                    throw new Refused(UNPACKED.refusal("The collection in this package"));
                }
            } catch (MalformedInputException | IOException e) { // zstd reports a cut as the latter
                throw DiskFullException.caused(e) ? new DiskFullException(collection, e) : damaged(e);
            }
        }
    }

    private void each(String query, Rows rows) throws SQLException, IOException {
        try (Statement statement = database.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            while (row.next()) {
                rows.take(row);
            }
        }
    }

    private static String text(ResultSet row, int column) throws SQLException {
        return Objects.requireNonNullElse(row.getString(column), "");
    }

    private void read(Consumer<ImportedNote> notes) throws SQLException, IOException {
        // Anki's indexes name this collation, and SQLite opens no such table without it.
        Collation.create(database, "unicase", new Collation() {
            @Override
            protected int xCompare(String one, String other) {
                return one.compareToIgnoreCase(other);
            }
        });
        List<String> tables = new ArrayList<>();
        each("select name, rootpage from sqlite_master where type in ('table', 'view')", row -> {
            if (row.getLong(2) == 0) { // Anki has no views, and one could compute forever
                throw new SQLException("a view");
            }
            tables.add(text(row, 1));
        });
        if (tables.contains("templates")) {
            readTypes();
        } else {
            each("select models from col", row -> readOldTypes(new ObjectMapper().readTree(text(row, 1))));
        }
        each(
                "select distinct n.id, c.ord, guid, mid, flds from cards c join notes n on n.id = c.nid"
                        + " order by n.id, c.ord limit "
                        + (AnkiImport.CARDS_MAX + 1),
                row -> notes.accept(note(text(row, 3), row.getLong(4), row.getInt(2), text(row, 5))));
    }

    private void readTypes() throws SQLException, IOException {
        each(
                "select ntid, name from fields order by ntid, ord",
                row -> fieldNames
                        .computeIfAbsent(row.getLong(1), _ -> new ArrayList<>())
                        .add(text(row, 2)));
        each(
                "select ntid, config from templates order by ntid, ord",
                row -> templates
                        .computeIfAbsent(row.getLong(1), _ -> new ArrayList<>())
                        .add(template(Objects.requireNonNullElse(row.getBytes(2), new byte[0]))));
    }

    /// The protobuf message begins with the two sides: a tag, a varint length and the text.
    private static Template template(byte[] config) {
        String[] sides = {"", ""};
        int at = 0;
        while (at < config.length && (config[at] == 0x0a || config[at] == 0x12)) {
            int side = config[at++] == 0x0a ? 0 : 1;
            int length = 0;
            boolean more = true;
            for (int shift = 0; more && shift < 28 && at < config.length; shift += 7) {
                length |= (config[at] & 0x7f) << shift;
                more = config[at++] < 0;
            }
            length = Math.min(length, config.length - at);
            sides[side] = new String(config, at, length, StandardCharsets.UTF_8);
            at += length;
        }
        return new Template(sides[0], sides[1]);
    }

    private void readOldTypes(JsonNode types) {
        for (JsonNode type : types) {
            long id = type.path("id").asLong();
            fieldNames.put(
                    id,
                    type.path("flds")
                            .valueStream()
                            .map(it -> it.path("name").asText())
                            .toList());
            templates.put(
                    id,
                    type.path("tmpls")
                            .valueStream()
                            .map(it -> new Template(
                                    it.path("qfmt").asText(), it.path("afmt").asText()))
                            .toList());
        }
    }

    /// All cards of a cloze note share its only template.
    private ImportedNote note(String guid, long type, int card, String joined) {
        List<String> fields = List.of(joined.split("\u001f", -1));
        List<Template> all = templates.getOrDefault(type, List.of());
        if (all.isEmpty()) {
            return new ImportedNote(
                    guid,
                    0,
                    fields.getFirst(),
                    AnkiTextReader.joined(fields.stream().skip(1)));
        }
        int index = Math.clamp(card, 0, all.size() - 1);
        List<String> names = fieldNames.getOrDefault(type, List.of());
        List<Integer> front = shown(all.get(index).front(), names, false).toList();
        Stream<Integer> back = shown(all.get(index).back(), names, true).filter(i -> !front.contains(i));
        return new ImportedNote(
                guid,
                index,
                AnkiTextReader.joined(
                        front.stream().filter(i -> i < fields.size()).map(fields::get)),
                AnkiTextReader.joined(back.filter(i -> i < fields.size()).map(fields::get)));
    }

    /// The indexes of the fields on one side. On the front, `{{type:Back}}` is a box to type into.
    private static Stream<Integer> shown(String side, List<String> names, boolean isBack) {
        return FIELD.matcher(side)
                .results()
                .map(field -> field.group(1).strip())
                .filter(field -> isBack || !field.matches("(type|hint):.*"))
                .map(field -> names.indexOf(field.substring(field.lastIndexOf(':') + 1)))
                .filter(index -> index >= 0)
                .distinct();
    }
}
