package onsite.app.study.cards;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.command.InputFile;
import onsite.app.platform.files.Spreadsheets;
import onsite.app.platform.store.Store;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.ExitCode;
import onsite.app.study.anki.AnkiImport;
import onsite.app.study.anki.CardImport;
import onsite.app.study.importpreview.ImportAnswers;
import onsite.catalog.Decks;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "import", description = "Adds cards from Anki, CSV or XLSX. Skips what's already here.")
public final class CardsImportCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(paramLabel = "FILE", description = AnkiImport.LIMITS)
    private Path file = Path.of("");

    @Option(names = "--sheet", paramLabel = "NAME", description = Spreadsheets.SHEET_OPTION)
    private String sheet = "";

    public CardsImportCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        try (var source = Files.newInputStream(file);
                var in = InputFile.withTableAsText(source, file, sheet, context.err());
                Store store = context.openStore()) {
            var cards =
                    AnkiImport.read(in, file.toString(), Decks.read(context.content()), new ImportAnswers(Map.of()));
            new CardImport(cards, file.toString(), store.journal())
                    .add(context.now())
                    .forEach(context.out()::println);
            return ExitCode.DONE;
        } catch (AnkiImport.Refused e) {
            throw new BadInputException(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw InputFile.unreadable(file, e);
        }
    }
}
