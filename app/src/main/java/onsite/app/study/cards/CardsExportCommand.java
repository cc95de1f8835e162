package onsite.app.study.cards;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.Callable;
import onsite.app.platform.cards.CardStore;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.Store;
import onsite.app.platform.text.AtomicFile;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.ExitCode;
import onsite.coach.memory.ReviewScheduler;
import onsite.coach.memory.SchedulerSettings;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "export",
        description = {
            "Exports the cards to Anki, as a text file or a package.",
            "The package includes your reviews. Both formats update the text of cards already in Anki."
        })
public final class CardsExportCommand implements Callable<Integer> {
    private final CommandContext context;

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

    public CardsExportCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        try (Store store = context.openStore()) {
            export(store.journal());
        }
        return ExitCode.DONE;
    }

    private void export(Journal journal) {
        List<ExportedAnkiNote> notes = AnkiNoteConverter.of(choice.of(context, journal));
        AnkiHistoryExport history = AnkiHistoryExport.of(
                new PracticeEntryLog(journal), new ReviewScheduler(SchedulerSettings.DEFAULT), ZoneId.systemDefault());
        Path csv = target.csv;
        Path apkg = target.apkg;
        if (csv != null) {
            write(csv, out -> out.write(AnkiCsvWriter.write(notes).getBytes(StandardCharsets.UTF_8)));
        } else if (apkg != null) {
            write(
                    apkg,
                    out -> AnkiPackageWriter.write(
                            out, notes, history, context.now(), new CardStore(journal)::picture));
        }
        context.err().println("Wrote " + notes.size() + " cards to " + (csv == null ? apkg : csv) + ".");
    }

    private static void write(Path file, AtomicFile.Writer writer) {
        try {
            AtomicFile.write(file, writer);
        } catch (IOException e) {
            throw new BadInputException(file + " can't be written: " + e.getMessage() + ".", e);
        }
    }
}
