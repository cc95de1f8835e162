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
import onsite.app.context.AppContext;
import onsite.app.context.PerPersonCache;
import onsite.app.rounds.ImportedRoundValidator;
import onsite.app.store.DatabaseDownException;
import onsite.app.store.DiskFullException;
import onsite.app.store.ExportArchive;
import onsite.app.store.ImportResult;
import onsite.app.store.Journal;
import onsite.app.store.StoreBusyException;
import onsite.app.store.StoreException;
import onsite.app.text.SizeLimit;
import onsite.app.web.HttpErrorException;
import onsite.app.web.HttpErrors;
import onsite.app.web.PageLayout.Section;
import onsite.app.web.RequestIdentity;
import onsite.app.web.Routes;

/// Routes to export and import all of a person's data, in the format of `onsite export` and `onsite import`. The import
/// page also accepts Anki files.
public final class ExportPages implements Routes {
    static final String PATH = "/export.json";
    private static final String IMPORT = "/import";
    private static final String THIS_FILE = "This file";
    private static final SizeLimit GROUP_SIZE = new SizeLimit(200, "a group's server", "Import a smaller one.");

    private final AppContext app;

    /// An export reads the whole journal, so each person gets one at a time.
    private final PerPersonCache<Semaphore> exporting = new PerPersonCache<>(_ -> new Semaphore(1));

    /// Uploads are buffered in a temporary file, so each person gets one at a time.
    private final PerPersonCache<Object> importing = new PerPersonCache<>(_ -> new Object());

    public ExportPages(AppContext app) {
        this.app = app;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, this::write);
        routes.get(IMPORT, context -> show(context, Optional.empty(), List.of(), ""));
        routes.post(IMPORT, this::read);
    }

    private void write(Context context) {
        Semaphore free = exporting.of(app.user(context));
        if (!free.tryAcquire()) {
            throw HttpErrors.tooMany("Export in progress", "Another export is in progress. Try again in a moment.");
        }
        try {
            send(context);
        } finally {
            free.release();
        }
    }

    private void send(Context context) {
        var archive = new ExportArchive(app.store(), app.user(context).journal(), ImportedRoundValidator::complaint);
        context.contentType("application/json")
                .header("Content-Disposition", "attachment; filename=onsite-export.json");
        try {
            if (RequestIdentity.of(context).inGroup()) {
                sendThroughFile(archive, context);
            } else {
                archive.write(context.outputStream(), app.now());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// A slow download would otherwise hold a pooled database connection.
    private void sendThroughFile(ExportArchive archive, Context context) throws IOException {
        Path file = Files.createTempFile("onsite-export", ".json");
        try {
            try (OutputStream out = Files.newOutputStream(file)) {
                archive.write(out, app.now());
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
        return RequestIdentity.of(context).inGroup() ? GROUP_SIZE : ExportArchive.SIZE;
    }

    private void show(Context context, Optional<ImportReport> report, List<String> cards, String complaint) {
        var view = new ImportView(report, cards, complaint, limit(context));
        app.show(context, "setup/import", "Import your data", Section.NONE, view);
    }

    /// The body is the file. To resolve conflicts, the page resends it with the keys of the differences to replace.
    private void read(Context context) throws IOException {
        long bytes = context.req().getContentLengthLong();
        if (RequestIdentity.of(context).inGroup() && (bytes < 0 || bytes > GROUP_SIZE.bytes())) {
            throw new HttpErrorException(
                    bytes < 0 ? 411 : 413,
                    "Nothing was imported",
                    "A group's server takes files of up to %s, sent with their Content-Length."
                            .formatted(GROUP_SIZE.words()));
        }
        if (bytes > ExportArchive.SIZE.bytes()) {
            throw new HttpErrorException(413, "Nothing was imported", ExportArchive.SIZE.refusal(THIS_FILE));
        }
        try {
            synchronized (importing.of(app.user(context))) {
                read(context, new BufferedInputStream(context.bodyInputStream()));
            }
        } catch (DatabaseDownException | DiskFullException | StoreBusyException e) {
            throw e;
        } catch (StoreException | AnkiImport.Refused e) {
            context.status(HttpStatus.UNPROCESSABLE_CONTENT);
            show(context, Optional.empty(), List.of(), String.valueOf(e.getMessage()));
        }
    }

    private void read(Context context, BufferedInputStream in) throws IOException {
        Journal journal = app.user(context).journal();
        if (AnkiImport.recognizes(in, Objects.requireNonNullElse(context.queryParam("name"), ""))) {
            AnkiImport cards = AnkiImport.read(in, THIS_FILE, app.decks());
            show(context, Optional.empty(), cards.addTo(journal, app.now()), "");
            return;
        }
        List<String> chosen = context.queryParams("replace");
        ImportResult imported = new ExportArchive(app.store(), journal, ImportedRoundValidator::complaint)
                .read(in, THIS_FILE, each -> chosen.contains(each.key()), app.now());
        show(context, Optional.of(new ImportReport(imported)), List.of(), "");
    }
}
