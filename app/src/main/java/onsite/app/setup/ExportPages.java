package onsite.app.setup;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import onsite.app.anki.AnkiImport;
import onsite.app.desk.House;
import onsite.app.desk.PerPerson;
import onsite.app.rounds.EventCheck;
import onsite.app.store.Archive;
import onsite.app.store.DatabaseDown;
import onsite.app.store.DiskFull;
import onsite.app.store.Imported;
import onsite.app.store.Journal;
import onsite.app.store.StoreBusy;
import onsite.app.store.StoreException;
import onsite.app.text.SizeLimit;
import onsite.app.web.Chrome;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;
import onsite.app.web.Visitor;

/// Routes to export and import all of a person's data, in the format of `onsite export` and `onsite import`. The import
/// page also accepts Anki files.
public final class ExportPages implements Routes {
    static final String PATH = "/export.json";
    private static final String IMPORT = "/import";
    private static final String THIS_FILE = "This file";
    private static final SizeLimit GROUP_SIZE = new SizeLimit(200, "a group's server", "Import a smaller one.");

    private final House house;

    /// An export reads the whole journal, so each person gets one at a time.
    private final PerPerson<Semaphore> exporting = new PerPerson<>(_ -> new Semaphore(1));

    /// Uploads are buffered in a temporary file, so each person gets one at a time.
    private final PerPerson<Object> importing = new PerPerson<>(_ -> new Object());

    public ExportPages(House house) {
        this.house = house;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, this::write);
        routes.get(IMPORT, context -> show(context, Optional.empty(), List.of(), ""));
        routes.post(IMPORT, this::read);
    }

    private void write(Context context) {
        Semaphore free = exporting.of(house.visit(context));
        if (!free.tryAcquire()) {
            throw new Refusal(429, "Export in progress", "Another export is in progress. Try again in a moment.");
        }
        try {
            send(context);
        } finally {
            free.release();
        }
    }

    private void send(Context context) {
        var archive = new Archive(house.store(), house.visit(context).journal(), EventCheck::complaint);
        context.contentType("application/json")
                .header("Content-Disposition", "attachment; filename=onsite-export.json");
        try {
            if (Visitor.of(context).inGroup()) {
                sendThroughFile(archive, context);
            } else {
                archive.write(context.outputStream(), house.now());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// A slow download would otherwise hold a pooled database connection.
    private void sendThroughFile(Archive archive, Context context) throws IOException {
        Path file = Files.createTempFile("onsite-export", ".json");
        try {
            try (OutputStream out = Files.newOutputStream(file)) {
                archive.write(out, house.now());
            }
            Files.copy(file, context.outputStream());
        } finally {
            Files.deleteIfExists(file);
        }
    }

    /// The page for imports.
    ///
    /// @param report empty before an import, if there is a complaint, and for a file from Anki
    /// @param cards what a file from Anki added, in sentences
    /// @param limit for an export
    public record ImportView(Optional<ImportReport> report, List<String> cards, String complaint, SizeLimit limit) {}

    private static SizeLimit limit(Context context) {
        return Visitor.of(context).inGroup() ? GROUP_SIZE : Archive.SIZE;
    }

    private void show(Context context, Optional<ImportReport> report, List<String> cards, String complaint) {
        house.show(
                context,
                "setup/import",
                "Import your data",
                Chrome.Section.NONE,
                new ImportView(report, cards, complaint, limit(context)));
    }

    /// The body is the file. To resolve conflicts, the page resends it with the keys of the differences to replace.
    private void read(Context context) throws IOException {
        long bytes = context.req().getContentLengthLong();
        if (Visitor.of(context).inGroup() && (bytes < 0 || bytes > GROUP_SIZE.bytes())) {
            throw new Refusal(
                    bytes < 0 ? 411 : 413,
                    "Nothing was imported",
                    "A group's server takes files of up to %s, sent with their Content-Length."
                            .formatted(GROUP_SIZE.words()));
        }
        if (bytes > Archive.SIZE.bytes()) {
            throw new Refusal(413, "Nothing was imported", Archive.SIZE.refusal(THIS_FILE));
        }
        try {
            synchronized (importing.of(house.visit(context))) {
                read(context, new BufferedInputStream(context.bodyInputStream()));
            }
        } catch (DatabaseDown | DiskFull | StoreBusy e) {
            throw e;
        } catch (StoreException | AnkiImport.Refused e) {
            context.status(HttpStatus.UNPROCESSABLE_CONTENT);
            show(context, Optional.empty(), List.of(), String.valueOf(e.getMessage()));
        }
    }

    private void read(Context context, BufferedInputStream in) throws IOException {
        Journal journal = house.visit(context).journal();
        if (AnkiImport.recognizes(in, Objects.requireNonNullElse(context.queryParam("name"), ""))) {
            AnkiImport cards = AnkiImport.read(in, THIS_FILE, house.decks());
            show(context, Optional.empty(), cards.addTo(journal, house.now()), "");
            return;
        }
        List<String> chosen = context.queryParams("replace");
        Imported imported = new Archive(house.store(), journal, EventCheck::complaint)
                .read(in, THIS_FILE, each -> chosen.contains(each.key()), house.now());
        show(context, Optional.of(new ImportReport(imported)), List.of(), "");
    }
}
