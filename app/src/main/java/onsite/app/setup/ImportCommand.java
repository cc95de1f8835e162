package onsite.app.setup;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.app.anki.AnkiImport;
import onsite.app.command.CommandContext;
import onsite.app.command.InputFile;
import onsite.app.leetcode.HistoryImportCli;
import onsite.app.rounds.ImportedRoundValidator;
import onsite.app.store.ExportArchive;
import onsite.app.store.ImportConflict;
import onsite.app.store.ImportResult;
import onsite.app.store.Store;
import onsite.app.terminal.BadInputException;
import onsite.app.text.TextFileDecoder;
import onsite.catalog.Decks;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "import", description = "Imports an exported file or your LeetCode history. Skips what's already here.")
public final class ImportCommand implements Runnable {
    private static final int LIST_BYTES_MAX = 1_000_000;

    private final CommandContext context;

    @Parameters(
            paramLabel = "FILE",
            description = "a file of up to 2 GB from ./onsite export; or from Anki, " + AnkiImport.LIMITS
                    + "; or a folder of LeetCode solutions, or a list of solved problems (- for standard input)")
    private Path file = Path.of("");

    @Option(names = "--replace", description = "use the file's version of whatever differs")
    private boolean replace;

    @Option(
            names = "--replace-only",
            paramLabel = "N",
            split = ",",
            description = "the same for some differences, by their numbers")
    private List<Integer> chosen = new ArrayList<>();

    @Option(names = "--yes", description = "import a LeetCode history without asking")
    private boolean yes;

    @Option(
            names = "--date",
            paramLabel = "DATE",
            description = "when you solved the problems that have no date (default: six months ago)")
    private String date = "";

    public ImportCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        try {
            Optional<String> list = list();
            if (list.isEmpty() || !new HistoryImportCli(context, date, yes).run(file, list.get())) {
                importFile();
            }
        } catch (IOException e) {
            throw InputFile.unreadable(file, e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// The text, if it may be a list of solved problems; blank for a folder. Leaves a named pipe unread.
    private Optional<String> list() throws IOException {
        if (Files.isDirectory(file)) {
            return Optional.of("");
        } else if (file.toString().equals("-")) {
            return Optional.of(TextFileDecoder.decode(System.in.readNBytes(LIST_BYTES_MAX)));
        } else if (!Files.isRegularFile(file)
                || Files.size(file) > LIST_BYTES_MAX
                || file.toString().matches("(?i).*\\.(json|[ct]sv)")) {
            return Optional.empty();
        }
        try (var in = new BufferedInputStream(Files.newInputStream(file))) {
            boolean isAnki = AnkiImport.recognizes(in, file.toString());
            // A number, a tab and a date look like a card.
            return Optional.of(TextFileDecoder.decode(in.readAllBytes()))
                    .filter(text -> !isAnki || text.matches("(?s)\\d+[.\t][^\n]*\\d{4}-\\d\\d-\\d\\d\r?(\n.*)?"))
                    .filter(text -> !text.matches("(?s)\\s*(\\{.*)?|.*\0.*"));
        }
    }

    private void importFile() throws IOException {
        try (Store store = context.openStore();
                var in = new BufferedInputStream(Files.newInputStream(file))) {
            if (AnkiImport.recognizes(in, file.toString())) {
                AnkiImport.read(in, file.toString(), Decks.read(context.content()))
                        .addTo(store.journal(), context.now())
                        .forEach(context.out()::println);
                return;
            }
            if (file.toString().matches("(?i).*\\.[ct]sv")) {
                throw new BadInputException(
                        file
                                + " looks like a table. Use ./onsite applications for jobs, or ./onsite cards import for cards.");
            }
            if (Files.size(file) > ExportArchive.SIZE.bytes()) { // before it's copied
                throw new BadInputException(ExportArchive.SIZE.refusal(file.toString()));
            }
            ImportResult imported = new ExportArchive(store, store.journal(), ImportedRoundValidator::complaint)
                    .read(in, file.toString(), each -> replace || chosen.contains(each.number()), context.now());
            print(new ImportReport(imported));
        } catch (AnkiImport.Refused e) {
            throw new BadInputException(String.valueOf(e.getMessage()), e);
        }
    }

    private void print(ImportReport report) {
        PrintStream out = context.out();
        report.sentences().forEach(out::println);
        for (ImportConflict each : report.imported().overtaken()) {
            out.println();
            out.println(ImportReport.title(each) + ", before this import");
            each.fields().forEach(field -> out.println(ImportReport.line("   " + field.name() + ": " + field.here())));
        }
        int number = 0;
        for (ImportConflict each : report.differences()) {
            out.println();
            out.println(++number + ". " + ImportReport.title(each));
            for (ImportConflict.Field field : each.fields()) {
                ImportConflict.Field brief = ImportReport.excerpt(field);
                out.println("   " + brief.name());
                out.println("     here: " + brief.here());
                out.println("     file: " + brief.there());
            }
        }
        if (report.hasChoice()) {
            out.println();
            out.println(
                    "To use the file's versions, import it again with --replace, or choose some, as in --replace-only 1.");
        }
    }
}
