package onsite.app.setup;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import onsite.app.anki.AnkiImport;
import onsite.app.command.InputFile;
import onsite.app.command.Surroundings;
import onsite.app.rounds.EventCheck;
import onsite.app.store.Archive;
import onsite.app.store.Difference;
import onsite.app.store.Imported;
import onsite.app.store.Store;
import onsite.app.terminal.BadInput;
import onsite.app.terminal.Exit;
import onsite.catalog.Decks;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "import", description = "Imports an exported file. Skips what's already here.")
public final class ImportCommand implements Callable<Integer> {
    private final Surroundings surroundings;

    @Parameters(
            paramLabel = "FILE",
            description = "a file of up to 2 GB from ./onsite export; or from Anki, " + AnkiImport.LIMITS)
    private Path file = Path.of("");

    @Option(names = "--replace", description = "use the file's version of whatever differs")
    private boolean replace;

    @Option(
            names = "--replace-only",
            paramLabel = "N",
            split = ",",
            description = "the same for some differences, by their numbers")
    private List<Integer> chosen = new ArrayList<>();

    public ImportCommand(Surroundings surroundings) {
        this.surroundings = surroundings;
    }

    @Override
    public Integer call() {
        try (Store store = Store.open(surroundings.home().database());
                var in = new BufferedInputStream(Files.newInputStream(file))) {
            if (AnkiImport.recognizes(in, file.toString())) {
                AnkiImport.read(in, file.toString(), Decks.read(surroundings.content()))
                        .addTo(store.journal(), surroundings.clock().instant())
                        .forEach(surroundings.terminal().out()::println);
                return Exit.DONE;
            }
            if (file.toString().matches("(?i).*\\.[ct]sv")) {
                throw new BadInput(
                        file
                                + " looks like a table. Use ./onsite applications for jobs, or ./onsite cards import for cards.");
            }
            if (Files.size(file) > Archive.SIZE.bytes()) { // before it's copied
                throw new BadInput(Archive.SIZE.refusal(file.toString()));
            }
            Imported imported = new Archive(store, store.journal(), EventCheck::complaint)
                    .read(
                            in,
                            file.toString(),
                            each -> replace || chosen.contains(each.number()),
                            surroundings.clock().instant());
            print(new ImportReport(imported));
            return Exit.DONE;
        } catch (AnkiImport.Refused e) {
            throw new BadInput(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw InputFile.unreadable(file, e);
        }
    }

    private void print(ImportReport report) {
        PrintStream out = surroundings.terminal().out();
        report.sentences().forEach(out::println);
        for (Difference each : report.imported().overtaken()) {
            out.println();
            out.println(ImportReport.title(each) + ", before this import");
            each.fields().forEach(field -> out.println(ImportReport.line("   " + field.name() + ": " + field.here())));
        }
        int number = 0;
        for (Difference each : report.differences()) {
            out.println();
            out.println(++number + ". " + ImportReport.title(each));
            for (Difference.Field field : each.fields()) {
                Difference.Field brief = ImportReport.excerpt(field);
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
