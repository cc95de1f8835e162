package onsite.app.cards;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.Callable;
import onsite.app.command.Surroundings;
import onsite.app.store.Store;
import onsite.app.terminal.AtomicFile;
import onsite.app.terminal.BadInput;
import onsite.app.terminal.Exit;
import onsite.coach.memory.Schedule;
import onsite.coach.memory.Scheduler;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "export",
        description = {
            "Exports the cards to Anki, as a text file or a package.",
            "The package has your reviews. Either file updates the texts of cards that Anki has."
        })
public final class CardsExportCommand implements Callable<Integer> {
    private final Surroundings surroundings;

    @Mixin
    private CardsCommand.Choice choice = new CardsCommand.Choice();

    @ArgGroup(multiplicity = "1")
    private Target target = new Target();

    private static final class Target {
        @Option(names = "--csv", paramLabel = "FILE", description = "a text file")
        private @Nullable Path csv;

        @Option(names = "--apkg", paramLabel = "FILE", description = "a package")
        private @Nullable Path apkg;
    }

    public CardsExportCommand(Surroundings surroundings) {
        this.surroundings = surroundings;
    }

    @Override
    public Integer call() {
        List<AnkiNote> notes;
        AnkiHistory history;
        try (Store store = Store.open(surroundings.home().database())) {
            notes = AnkiNotes.of(choice.of(surroundings, store.journal()));
            history = AnkiHistory.of(store.journal().done(), new Scheduler(Schedule.DEFAULT), ZoneId.systemDefault());
        }
        Path csv = target.csv;
        Path apkg = target.apkg;
        if (csv != null) {
            write(csv, out -> out.write(AnkiCsv.write(notes).getBytes(StandardCharsets.UTF_8)));
        } else if (apkg != null) {
            write(
                    apkg,
                    out -> AnkiPackage.write(
                            out, notes, history, surroundings.clock().instant()));
        }
        surroundings
                .terminal()
                .err()
                .println("Wrote " + notes.size() + " cards to " + (csv == null ? apkg : csv) + ".");
        return Exit.DONE;
    }

    private static void write(Path file, AtomicFile.Writer writer) {
        try {
            AtomicFile.write(file, writer);
        } catch (IOException e) {
            throw new BadInput(file + " can't be written: " + e.getMessage() + ".", e);
        }
    }
}
