package onsite.app.platform.store.export;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.BufferedInputStream;
import java.io.CharConversionException;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.StoreException;
import onsite.app.platform.store.TemporaryFiles;
import onsite.app.platform.text.SizeLimit;
import onsite.migrations.Migrations;
import org.flywaydb.core.api.FlywayException;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.JdbiException;
import org.jdbi.v3.core.result.RowView;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Exports and imports all of one person's data as a JSON document:
///
///     {"format": "onsite-export", "version": 213, "at": "2026-11-24T12:00:00Z",
///      "entries": [{"kind": "win", "id": "01m6…", "body": {"text": "I slept well"}, "at": …}, …],
///      "submissions": […], "judgements": […], "drafts": […]}
///
/// `version` is the schema version.
public final class ExportArchive {
    public static final SizeLimit SIZE =
            new SizeLimit(2000, "an export", "If Onsite wrote it, use ./onsite import FILE, which takes any size.");

    static final String FORMAT = "onsite-export";

    static final String DAMAGED = "damaged";

    private static final int HEAD_BYTES = 64;

    /// Judgements are the longest texts. Onsite itself writes them, and shortens what they quote.
    private static final int TEXT_CHARACTERS_MAX = 8 << 20;

    private static final Logger log = LoggerFactory.getLogger(ExportArchive.class);
    private static final ObjectMapper JSON = JsonMapper.builder()
            .disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET)
            .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            // so that a number stays as it was written
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    static {
        JSON.getFactory()
                .setStreamReadConstraints(StreamReadConstraints.builder()
                        .maxStringLength(TEXT_CHARACTERS_MAX)
                        .build());
    }

    /// Validates an event of a mock round.
    @FunctionalInterface
    public interface EventCheck {
        /// @param seq how many valid events of its session came before it
        /// @return what's wrong with it, if anything
        Optional<String> about(String session, int seq, String json);
    }

    private final Store store;
    private final Journal journal;
    private final EventCheck complaint;

    /// @param journal of the person whose data it is
    /// @param complaint validates a session event, because the store doesn't know what events mean
    public ExportArchive(Store store, Journal journal, EventCheck complaint) {
        this.store = store;
        this.journal = journal;
        this.complaint = complaint;
    }

    /// Streams the rows one at a time, so that memory use doesn't grow with their number. Leaves out what
    /// [PathRedactor] hides, and anything saved while the export runs. Damaged rows go into the list `damaged`, as
    /// text, which an import skips. Exports take turns, so `out` should be quick if others share the store.
    ///
    /// @param at the time to record in the export
    /// @return the number of damaged rows
    public int write(OutputStream out, Instant at) throws IOException {
        try (JsonGenerator json = JSON.getFactory().createGenerator(out)) {
            return store.exports().inTurn(() -> store.snapshot(handle -> write(handle, json, at)));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private int write(Handle handle, JsonGenerator json, Instant at) {
        try {
            json.useDefaultPrettyPrinter();
            json.writeStartObject();
            json.writeStringField("format", FORMAT);
            json.writeFieldName("version");
            json.writeNumber(Migrations.NEWEST);
            json.writeStringField("at", at.toString());
            var check = new ArchiveRowValidator(complaint);
            PathRedactor paths = store.paths();
            List<String> damaged = new ArrayList<>();
            for (ArchiveTable part : ArchiveTable.ALL) {
                json.writeArrayFieldStart(part.name());
                part.query(handle, journal.person())
                        .map((RowView row) -> write(part, row, check, paths, json))
                        .forEach(row -> row.ifPresent(damaged::add));
                json.writeEndArray();
            }
            if (!damaged.isEmpty()) {
                json.writePOJOField(DAMAGED, damaged);
            }
            json.writeEndObject();
            return damaged.size();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// @return the row's columns as text, instead of writing it, if it's damaged
    private static Optional<String> write(
            ArchiveTable part, RowView row, ArchiveRowValidator check, PathRedactor paths, JsonGenerator json) {
        Optional<String> damage = check.damage(part, row);
        if (damage.isPresent()) {
            log.warn("an export has a damaged row of {}: {}", part.name(), damage.get());
            String text = part.columns().stream()
                    .map(column -> column + "=" + row.getColumn(column))
                    .collect(Collectors.joining(", ", part.name() + ": ", ""));
            return Optional.of(paths.outOfJudgement(text));
        }
        try {
            json.writeStartObject();
            for (String column : part.columns()) {
                Object value = row.getColumn(column);
                if (value != null) {
                    json.writeFieldName(column);
                    if (ArchiveTable.JSON.contains(column)) {
                        String text = (String) value;
                        json.writeRawValue(
                                switch (column) {
                                    case "judgement" -> paths.outOfJudgement(text);
                                    case "body" -> PathRedactor.outOfEntry(row.getColumn("kind", String.class), text);
                                    default -> text;
                                });
                    } else {
                        json.writePOJO(value);
                    }
                }
            }
            json.writeEndObject();
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Adds what isn't in the journal yet. A draft replaces the one in the journal only if it
    /// continues that text. Imports the whole document, or nothing if any part of it is wrong.
    ///
    /// @param name of the document, for error messages
    /// @throws StoreException if it isn't an Onsite export or is damaged; the message names the row
    public ImportResult read(InputStream in, String name) throws IOException {
        return open(in, name, Optional.empty(), export -> export.restore(_ -> false, Instant.EPOCH));
    }

    /// Imports a document, resolving conflicts as the person chose.
    ///
    /// @param replace selects the conflicts in which the document's version wins
    /// @throws StoreException also if it's larger than [#SIZE]
    public ImportResult read(InputStream in, String name, Predicate<ImportConflict> replace, Instant now)
            throws IOException {
        return open(in, name, Optional.of(SIZE), export -> export.restore(replace, now));
    }

    /// Whether a stream starts the way [#write] starts. Peeks at it without consuming it.
    public static boolean isOwn(BufferedInputStream in) throws IOException {
        in.mark(HEAD_BYTES);
        var head = new String(in.readNBytes(HEAD_BYTES), StandardCharsets.UTF_8);
        in.reset();
        return head.contains(FORMAT);
    }

    /// Validates a document and passes it to `use`. It's only valid during that call.
    public <T> T open(InputStream in, String name, Optional<SizeLimit> limit, Function<LoadedExport, T> use)
            throws IOException {
        // The document is read several times, and must not change in between.
        Path copy = TemporaryFiles.file();
        try (var file = new RandomAccessFile(copy.toFile(), "r");
                var text = new FileInputStream(copy.toFile())) {
            try (OutputStream out = Files.newOutputStream(copy)) {
                Files.delete(copy); // it stays readable, and no crash can leave it behind
                if (limit.isEmpty()) {
                    in.transferTo(out);
                } else if (!limit.get().copy(in, out)) {
                    throw new StoreException(limit.get().refusal(name));
                }
            }
            // Take the import lock only now, so that a slow upload blocks nobody.
            return store.imports().inTurn(() -> readCopy(text, file, name, use));
        } catch (JdbiException | FlywayException e) {
            throw store.explained(e);
        } catch (StreamConstraintsException e) {
            throw new StoreException(
                    name
                            + " is damaged: one of its strings is too long. The limit is 8 million characters. Nothing was imported.",
                    e);
        } catch (JsonProcessingException e) {
            JsonLocation at = e.getLocation();
            throw new StoreException(
                    "%s is damaged or not an Onsite export: its JSON is incomplete or invalid at line %s, column %s. %s Nothing was imported."
                            .formatted(
                                    name,
                                    at == null ? 1 : at.getLineNr(),
                                    at == null ? 1 : at.getColumnNr(),
                                    advice(e.getOriginalMessage())),
                    e);
        } catch (CharConversionException e) {
            throw new StoreException(name + " isn't an Onsite export: it isn't text.", e);
        } finally {
            Files.deleteIfExists(copy);
        }
    }

    private <T> T readCopy(FileInputStream text, RandomAccessFile file, String name, Function<LoadedExport, T> use)
            throws IOException {
        try {
            return read(text, Optional.of(new ExportJudgementIndex(file)), name, use);
        } catch (ExportJudgementIndex.Unusual e) { // nothing has been written yet
            return read(text, Optional.empty(), name, use);
        }
    }

    private <T> T read(
            FileInputStream text, Optional<ExportJudgementIndex> spans, String name, Function<LoadedExport, T> use)
            throws IOException {
        try (var reader = new ArchiveReader(name, new ArchiveRowValidator(complaint), spans, store.migrations())) {
            // The version can come last, so the document is read twice.
            try (JsonParser parser = fromStart(text)) {
                reader.readHead(parser);
            }
            try (JsonParser parser = fromStart(text)) {
                Store from = reader.load(parser);
                return use.apply(new LoadedExport(from, reader::judgement, store, journal));
            }
        }
    }

    private static JsonParser fromStart(FileInputStream text) throws IOException {
        text.getChannel().position(0);
        return JSON.createParser(text).disable(JsonParser.Feature.AUTO_CLOSE_SOURCE);
    }

    /// How to fix the mistakes that people make in an editor.
    private static String advice(String parser) {
        if (parser.contains("end-of-input")) {
            return "The file ends too early: copy or export it again.";
        }
        if (parser.contains("Invalid UTF-8")) {
            return "Save the file as UTF-8.";
        }
        if (parser.contains("CTRL-CHAR")) {
            return "Close the text with a quote, and write \\n for a line break inside it.";
        }
        if (parser.contains("character escape")) {
            return "Write a backslash as \\\\.";
        }
        if (parser.contains("Duplicate field")) {
            return "A key appears twice: remove one.";
        }
        if (parser.contains("(',' (code 44))")) {
            return "Remove the extra comma.";
        }
        return parser.contains("expecting comma")
                ? "Add the missing comma, or write a quote inside a string as \\\"."
                : "Check the brackets and straight double quotes there.";
    }
}
