package onsite.app.study.imports;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.PerPersonCache;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.files.Spreadsheets;
import onsite.app.platform.registry.PersonalList;
import onsite.app.platform.store.DatabaseDownException;
import onsite.app.platform.store.DiskFullException;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.StoreBusyException;
import onsite.app.platform.store.StoreException;
import onsite.app.platform.store.erasure.Erasable;
import onsite.app.platform.store.export.ExportArchive;
import onsite.app.platform.store.export.ImportLog;
import onsite.app.platform.store.export.ImportReceipt;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.Json;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.RefusalReason;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.text.SizeLimit;
import onsite.app.platform.web.FileUpload;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RequestBody;
import onsite.app.platform.web.RequestIdentity;
import onsite.app.platform.web.Routes;
import onsite.app.study.anki.AnkiImport;
import onsite.app.study.historyimport.ImportedVerdicts;
import onsite.app.study.importpreview.ImportQuestion;
import onsite.app.study.plan.DailyTodoList;
import onsite.coach.memory.StudyDay;
import onsite.exercise.Slug;

/// The one page that previews, adds and undoes imports of every kind.
public final class ImportPages implements Routes {
    public static final SizeLimit FOLDER_SIZE =
            new SizeLimit(20, "an uploaded folder's code", "Upload one subfolder at a time.");

    private static final SizeLimit GROUP_SIZE = new SizeLimit(200, "a group's server", "Import a smaller one.");

    private final AppContext app;
    private final SharedProgramRunner runner;

    /// Uploads are buffered in a temporary file, so each person gets one at a time.
    private final PerPersonCache<Object> importing = new PerPersonCache<>(_ -> new Object());

    private interface Step {
        ImportView.Outcome run(ImportRequest request) throws IOException;
    }

    public ImportPages(AppContext app, SharedProgramRunner runner) {
        this.app = app;
        this.runner = runner;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get("/import", context -> show(context, prefilled(context), List.of()));
        routes.get("/import/leetcode", context -> show(context, new ImportView.Nothing(), List.of()));
        routes.post("/import", this::readFile);
        routes.post(
                "/import/leetcode",
                context -> respond(
                        context,
                        RequestBody.json(context, (int) FOLDER_SIZE.bytes()),
                        request -> request.folder(inGroup(context))));
        routes.post("/import/spreadsheet", ImportPages::sendTable);
        routes.post("/import/undo", this::undo);
    }

    /// Answers the form that adds a list with the preview of that list and its marks.
    public static void previewList(AppContext app, Context context, String name, String text) {
        show(app, context, new ImportView.Prefilled(name, text), List.of(), "");
    }

    /// For the pages that take a table in a text field.
    private static void sendTable(Context context) {
        String sheet = FormParams.query(context, "sheet").orElse("");
        FileUpload.sendText(context, Spreadsheets.SIZE, file -> Spreadsheets.read(file, sheet));
    }

    private ImportView.Outcome prefilled(Context context) {
        return FormParams.query(context, "list")
                .filter(Slug::isSlug)
                .flatMap(app.user(context).journal().entries(PersonalList.KIND)::find)
                .filter(entry -> !entry.removed())
                .<ImportView.Outcome>map(entry -> new ImportView.Prefilled(
                        entry.body().name(), entry.body().text()))
                .orElseGet(ImportView.Nothing::new);
    }

    private static boolean inGroup(Context context) {
        return RequestIdentity.of(context).inGroup();
    }

    /// The body is the file. With `?options`, a line of JSON comes first, because answers may not fit into an address.
    private void readFile(Context context) throws IOException {
        requireSize(context);
        var in = new BufferedInputStream(context.bodyInputStream());
        String name = Objects.requireNonNullElse(context.queryParam("name"), "");
        List<String> replaced = context.queryParams("replace");
        if (context.queryParam("options") == null) {
            respond(context, MissingNode.getInstance(), request -> request.fileFromScript(in, name, replaced));
        } else {
            respond(context, options(in), request -> request.file(in, name, replaced));
            in.transferTo(OutputStream.nullOutputStream()); // a browser that's still sending can't read the response
        }
    }

    private static void requireSize(Context context) {
        long bytes = context.req().getContentLengthLong();
        if (inGroup(context) && (bytes < 0 || bytes > GROUP_SIZE.bytes())) {
            throw new RefusalException(
                    bytes < 0 ? RefusalReason.UNKNOWN_LENGTH : RefusalReason.TOO_LARGE,
                    "Nothing was imported",
                    "A group's server takes files of up to %s, sent with their Content-Length."
                            .formatted(GROUP_SIZE.words()));
        }
        if (bytes > ExportArchive.SIZE.bytes()) {
            throw new RefusalException(
                    RefusalReason.TOO_LARGE,
                    "Nothing was imported",
                    ExportArchive.SIZE.refusal(ImportRequest.THIS_FILE));
        }
    }

    private static JsonNode options(InputStream in) throws IOException {
        var line = new ByteArrayOutputStream();
        for (int next = in.read(); next >= 0 && next != '\n' && line.size() < RequestBody.BYTES_MAX; next = in.read()) {
            line.write(next);
        }
        try {
            return Json.MAPPER.readTree(line.toString(StandardCharsets.UTF_8));
        } catch (JsonProcessingException _) {
            throw Refusals.malformed(
                    "Nothing was imported", "The body must start with a line of JSON, of up to 512 KiB.");
        }
    }

    private void respond(Context context, JsonNode options, Step step) throws IOException {
        UserContext user = app.user(context);
        var request = new ImportRequest(app, user, options, () -> {
            if (!inGroup(context) && !runner.mayRun()) {
                throw SharedProgramRunner.refusal();
            }
        });
        ImportView.Outcome outcome;
        try {
            synchronized (importing.of(user)) {
                outcome = step.run(request);
            }
        } catch (DatabaseDownException | DiskFullException | StoreBusyException e) {
            throw e;
        } catch (StoreException | AnkiImport.Refused | BadInputException | InvalidPathException e) {
            context.status(HttpStatus.UNPROCESSABLE_CONTENT);
            outcome = new ImportView.Refused(String.valueOf(e.getMessage()));
        }
        boolean isDone = outcome instanceof ImportView.Added || outcome instanceof ImportView.Merged;
        show(app, context, outcome, isDone ? List.of() : request.questions(), request.note());
    }

    private void undo(Context context) {
        UserContext user = app.user(context);
        ImportLog imports = user.journal().imports();
        String sentence;
        synchronized (importing.of(user)) {
            sentence = imports.current().stream()
                    .filter(receipt -> receipt.id().equals(context.formParam("id")))
                    .findFirst()
                    .map(receipt -> imports.undo(receipt, app.now()))
                    .orElse("That import has already been undone.");
        }
        DailyTodoList.expire(user.journal(), StudyDay.of(app.now(), app.zone()), app.now());
        show(context, new ImportView.Added(List.of(sentence), "/today", "See what's next"), List.of());
    }

    private void show(Context context, ImportView.Outcome outcome, List<ImportQuestion> questions) {
        show(app, context, outcome, questions, "");
    }

    private static void show(
            AppContext app, Context context, ImportView.Outcome outcome, List<ImportQuestion> questions, String note) {
        Journal journal = app.user(context).journal();
        List<ImportReceipt> receipts = journal.imports().current();
        List<ImportView.Earlier> earlier = receipts.stream()
                .map(receipt -> new ImportView.Earlier(
                        receipt.id(), receipt.titleWithSource(), LocalDate.ofInstant(receipt.at(), app.zone())))
                .toList();
        List<ImportView.Earlier> undone = journal.trash().contents(Erasable.Type.IMPORT).stream()
                .map(each -> new ImportView.Earlier(each.id(), each.name(), LocalDate.ofInstant(each.at(), app.zone())))
                .toList();
        Optional<ImportedVerdicts> verdicts = receipts.stream()
                .filter(receipt -> !receipt.submissions().isEmpty())
                .findFirst()
                .map(receipt -> ImportedVerdicts.of(receipt, journal, app.catalog()));
        SizeLimit limit = inGroup(context) ? GROUP_SIZE : ExportArchive.SIZE;
        app.show(
                context,
                "study/imports/import",
                "Import your data",
                Section.NONE,
                new ImportView(outcome, questions, note, limit, earlier, undone, verdicts));
    }
}
