package onsite.app.study.imports;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.career.applications.ApplicationImport;
import onsite.app.career.applications.ImportApplicationsCommand;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.command.InputFile;
import onsite.app.platform.files.Documents;
import onsite.app.platform.files.Spreadsheets;
import onsite.app.platform.rounds.ImportedRoundValidator;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.erasure.Erasable;
import onsite.app.platform.store.erasure.ErasureLog;
import onsite.app.platform.store.export.ExportArchive;
import onsite.app.platform.store.export.ImportLog;
import onsite.app.platform.store.export.ImportReceipt;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.DisplaySanitizer;
import onsite.app.platform.text.SizeLimit;
import onsite.app.study.anki.AnkiImport;
import onsite.app.study.anki.CardImport;
import onsite.app.study.erase.EraseWarning;
import onsite.app.study.historyimport.HistoryImportCli;
import onsite.app.study.historyimport.HistoryReader;
import onsite.app.study.historyimport.SolutionFolder;
import onsite.app.study.historyimport.SolutionFolderReader;
import onsite.app.study.importpreview.ImportAnswers;
import onsite.app.study.importpreview.ImportDialog;
import onsite.app.study.plan.DailyTodoList;
import onsite.catalog.Decks;
import onsite.coach.memory.StudyDay;
import onsite.exercise.KebabCaseEnum;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "import",
        description =
                "Imports solved problems, a list, cards, job applications, a drawing or an export. Skips what's already here.")
public final class ImportCommand implements Runnable {

    private final CommandContext context;

    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "a file from ./onsite export; or from Anki, " + AnkiImport.LIMITS
                    + "; or a folder of LeetCode solutions, or a list, a tracker or a drawing (- for standard input)")
    private Path file = Path.of("");

    @Option(names = "--replace", description = "use the file's version of whatever differs")
    private boolean replace;

    @Option(
            names = "--replace-only",
            paramLabel = "N",
            split = ",",
            description = "the same for some differences, by their numbers")
    private List<Integer> chosen = new ArrayList<>();

    @Option(names = "--yes", description = "import without asking; leaves out whatever is unclear")
    private boolean yes;

    @Option(names = "--as", paramLabel = "KIND", description = "what FILE holds: " + ImportKind.IDS)
    private String kind = "";

    @Option(
            names = "--answer",
            paramLabel = "NAME=ANSWER",
            description = "answer one of the preview's questions, as in dates=dmy")
    private Map<String, String> answers = new LinkedHashMap<>();

    @Option(names = "--undo", description = "undo the latest import")
    private boolean undo;

    @Option(names = "--erase", description = "erase the latest undone import for good; in a script, add --yes")
    private boolean erase;

    @Option(
            names = "--date",
            paramLabel = "DATE",
            description = "when you solved the problems that have no date (default: six months ago)")
    private String date = "";

    @Option(names = "--sheet", paramLabel = "NAME", description = Spreadsheets.SHEET_OPTION)
    private String sheet = "";

    public ImportCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        if (erase && (undo || !file.toString().isEmpty())) {
            throw new BadInputException("Use --erase without a FILE, and after --undo, not together with it.");
        }
        if (!erase && undo != file.toString().isEmpty()) {
            throw new BadInputException("Name a FILE to import, or use --undo without one.");
        }
        var dialog = new ImportDialog(
                context.out(), yes || isStandardInput() ? Optional.empty() : context.keyboard(), answers);
        try {
            if (undo) {
                undoLatest();
            } else if (erase) {
                eraseLatest(dialog);
            } else if (Files.isDirectory(file)) {
                new HistoryImportCli(context, dialog, date, yes)
                        .run(file.toAbsolutePath().normalize().toString(), "", SolutionFolderReader.read(file));
            } else {
                importFile(dialog);
            }
        } catch (AnkiImport.Refused e) {
            throw new BadInputException(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw InputFile.unreadable(file, e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isStandardInput() {
        return file.toString().equals("-");
    }

    private void undoLatest() {
        try (Store store = context.openStore()) {
            ImportLog imports = store.journal().imports();
            ImportReceipt latest = imports.current().stream()
                    .findFirst()
                    .orElseThrow(() -> new BadInputException("There's no import to undo."));
            context.out().println(imports.undo(latest, context.now()));
            DailyTodoList.expire(store.journal(), StudyDay.of(context.now(), ZoneId.systemDefault()), context.now());
        }
    }

    private void eraseLatest(ImportDialog dialog) {
        try (Store store = context.openStore()) {
            ErasureLog erasures = store.journal().erasures();
            Erasable latest = store.journal().trash().contents(Erasable.Type.IMPORT).stream()
                    .findFirst()
                    .orElseThrow(() -> new BadInputException("There's no undone import to erase. Use --undo first."));
            var warning = new EraseWarning(latest.type(), DisplaySanitizer.of(latest.name()));
            if (!yes) {
                context.out().println("This erases " + warning.subject() + ".");
                warning.effects().forEach(context.out()::println);
                context.out().println(EraseWarning.FINAL + " " + EraseWarning.remainingCopies(store.backups()));
                if (!dialog.agrees("Erase it?")) {
                    context.out()
                            .println(
                                    "Nothing was erased." + (dialog.isInteractive() ? "" : " To erase it, add --yes."));
                    return;
                }
            }
            var _ = erasures.erase(latest.type(), latest.id(), context.now());
            context.out().println("Erased " + warning.subject() + ". " + EraseWarning.remainingCopies(store.backups()));
        }
    }

    private void importFile(ImportDialog dialog) throws IOException, InterruptedException {
        try (InputStream source = isStandardInput() ? System.in : Files.newInputStream(file)) {
            ImportInput input = ImportInput.open(source, file.toString(), sheet, converted -> {
                if (!converted.note().isEmpty()) {
                    context.err().println(converted.noteForTerminal());
                }
            });
            var problems = new HistoryImportCli(context, dialog, date, yes);
            switch (kindOf(input, dialog)) {
                case EXPORT -> importExport(input.in(), dialog);
                case CARDS -> importCards(input.in(), dialog);
                case HISTORY ->
                    problems.run(file.toString(), text(input, HistoryReader.LIST_SIZE), SolutionFolder.EMPTY);
                case LIST -> problems.runList(file.toString(), text(input, HistoryReader.LIST_SIZE));
                case APPLICATIONS -> importApplications(text(input, ApplicationImport.SIZE), dialog);
                case DRAWING -> printDesign(text(input, DrawingImport.SIZE));
                case RESUME -> printText(input, "a résumé");
                case QUESTION -> printText(input, "an interview question");
            }
        }
    }

    private String text(ImportInput input, SizeLimit limit) throws IOException {
        return input.text(limit, file.toString());
    }

    /// The reading goes to standard error, so that the design can be saved.
    private void printDesign(String text) {
        var given = new ImportAnswers(answers);
        var drawing = DrawingImport.of(text, given);
        new ImportDialog(context.err(), Optional.empty(), answers).describe(drawing.preview(), given);
        context.err().println("To correct a box, add --answer \"box NAME=KIND\".");
        context.err().println("Save this design as design.yaml, and run ./onsite design simulate design.yaml.");
        context.out().print(drawing.design());
    }

    private void printText(ImportInput input, String what) throws IOException {
        Documents.readFrom(input.in()).text().lines().map(DisplaySanitizer::of).forEach(context.out()::println);
        throw new BadInputException("This looks like " + what + ", which needs the browser:"
                + " choose the file under Setup → Import your data. If it's something else, add --as KIND.");
    }

    private ImportKind kindOf(ImportInput input, ImportDialog dialog) throws IOException {
        if (!kind.isEmpty()) {
            return KebabCaseEnum.of(ImportKind.class, kind)
                    .orElseThrow(() -> new BadInputException(
                            "--as takes " + ImportKind.IDS + ", not " + DisplaySanitizer.quoted(kind) + "."));
        }
        List<ImportKind> candidates = input.candidates(() -> new HistoryReader(
                context.loadContent(), _ -> true, context.now().atZone(ZoneId.systemDefault())));
        if (candidates.size() > 1 && dialog.isInteractive()) {
            return dialog.ask(ImportKind.question(Optional.empty()))
                    .flatMap(id -> KebabCaseEnum.of(ImportKind.class, id))
                    .orElseThrow(() -> new BadInputException("Nothing was imported."));
        }
        if (candidates.size() > 1) {
            context.err()
                    .println("Reading " + file + " with --as "
                            + candidates.getFirst().id() + ". It could also be --as "
                            + candidates.getLast().id() + ".");
        }
        return candidates.getFirst();
    }

    private void importCards(BufferedInputStream in, ImportDialog dialog) throws IOException {
        try (Store store = context.openStore()) {
            var cards = AnkiImport.read(in, file.toString(), Decks.read(context.content()), new ImportAnswers(answers));
            dialog.addUnlessDeclined(new CardImport(cards, file.toString(), store.journal()), context.now());
        }
    }

    private void importApplications(String table, ImportDialog dialog) {
        boolean onlyPreview = !yes && !dialog.isInteractive();
        new ImportApplicationsCommand(context, dialog.isInteractive() ? context.keyboard() : Optional.empty())
                .run(file, table, onlyPreview);
        if (onlyPreview) {
            context.out().println("Nothing has changed yet. To import this, add --yes.");
        }
    }

    private void importExport(BufferedInputStream in, ImportDialog dialog) throws IOException {
        boolean isOwnFile = Files.isRegularFile(file) && ExportArchive.isOwn(in);
        Optional<SizeLimit> limit = isOwnFile ? Optional.empty() : Optional.of(ExportArchive.SIZE);
        if (!isOwnFile && !isStandardInput() && Files.size(file) > ExportArchive.SIZE.bytes()) { // before it's copied
            throw new BadInputException(ExportArchive.SIZE.refusal(file.toString()));
        }
        try (Store store = context.openStore()) {
            var archive = new ExportArchive(store, store.journal(), ImportedRoundValidator::check);
            var _ = archive.open(in, file.toString(), limit, export -> {
                var pending =
                        new ExportImport(export, file.toString(), each -> replace || chosen.contains(each.number()));
                dialog.addUnlessDeclined(pending, context.now());
                return true;
            });
        }
    }
}
