package onsite.app.cards;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import onsite.app.anki.AnkiImport;
import onsite.app.command.InputFile;
import onsite.app.command.Surroundings;
import onsite.app.store.Store;
import onsite.app.terminal.BadInput;
import onsite.app.terminal.Exit;
import onsite.catalog.Decks;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "import", description = "Adds cards from Anki. Skips what's already here.")
public final class CardsImportCommand implements Callable<Integer> {
    private final Surroundings surroundings;

    @Parameters(paramLabel = "FILE", description = AnkiImport.LIMITS)
    private Path file = Path.of("");

    public CardsImportCommand(Surroundings surroundings) {
        this.surroundings = surroundings;
    }

    @Override
    public Integer call() {
        try (var in = new BufferedInputStream(Files.newInputStream(file));
                Store store = Store.open(surroundings.home().database())) {
            AnkiImport.read(in, file.toString(), Decks.read(surroundings.content()))
                    .addTo(store.journal(), surroundings.clock().instant())
                    .forEach(surroundings.terminal().out()::println);
            return Exit.DONE;
        } catch (AnkiImport.Refused e) {
            throw new BadInput(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw InputFile.unreadable(file, e);
        }
    }
}
