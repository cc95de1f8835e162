package onsite.app.admin.setup;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.PerPersonCache;
import onsite.app.platform.rounds.ImportedRoundValidator;
import onsite.app.platform.store.TemporaryFiles;
import onsite.app.platform.store.export.ExportArchive;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.RequestIdentity;
import onsite.app.platform.web.Routes;

/// The route that exports all of a person's data, in the format of `onsite export`.
public final class ExportPages implements Routes {
    static final String PATH = "/export.json";

    private final AppContext app;

    /// An export reads the whole journal, so each person gets one at a time.
    private final PerPersonCache<Semaphore> exporting = new PerPersonCache<>(_ -> new Semaphore(1));

    public ExportPages(AppContext app) {
        this.app = app;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, this::write);
    }

    private void write(Context context) {
        Semaphore free = exporting.of(app.user(context));
        if (!free.tryAcquire()) {
            throw Refusals.tooMany("Export in progress", "Another export is in progress. Try again in a moment.");
        }
        try {
            send(context);
        } finally {
            free.release();
        }
    }

    private void send(Context context) {
        var archive = new ExportArchive(app.store(), app.user(context).journal(), ImportedRoundValidator::check);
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
        Path file = TemporaryFiles.file();
        try {
            try (OutputStream out = Files.newOutputStream(file)) {
                archive.write(out, app.now());
            }
            Files.copy(file, context.outputStream());
        } finally {
            Files.deleteIfExists(file);
        }
    }
}
