package onsite.app.admin.setup;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.rounds.ImportedRoundValidator;
import onsite.app.platform.store.DiskFullException;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.database.ReadOnlyStoreOpener;
import onsite.app.platform.store.export.ExportArchive;
import onsite.app.platform.text.AtomicFile;
import onsite.app.platform.text.BadInputException;
import onsite.exercise.text.HumanFormat;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "export", description = "Exports all your data as JSON.")
public final class ExportCommand implements Runnable {
    private final CommandContext context;

    @Parameters(paramLabel = "FILE|-", description = "the file to write; - for standard output")
    private String target = "";

    public ExportCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        Path database = context.home().database();
        try (ReadOnlyStoreOpener readable = ReadOnlyStoreOpener.ofDatabase(database, context.migrations())) {
            readable.losses().ifPresent(losses -> RecoverCommand.print(database, losses, context.err()));
            Store store = readable.store();
            var archive = new ExportArchive(store, store.journal(), ImportedRoundValidator::check);
            if (target.equals("-")) {
                PrintStream out = context.out();
                report(archive.write(out, context.now()));
                out.println();
                if (out.checkError()) { // a PrintStream never throws
                    throw new BadInputException(
                            "The export is incomplete: standard output was closed, or its disk is full.");
                }
            } else {
                AtomicFile.write(Path.of(target), out -> report(archive.write(out, context.now())));
                context.err().println("Wrote " + target + ".");
            }
        } catch (IOException e) {
            if (DiskFullException.caused(e)) {
                throw new DiskFullException(Path.of(target), e);
            }
            throw new BadInputException(target + " can't be written: " + e.getMessage() + ".", e);
        }
    }

    private void report(int damaged) {
        if (damaged > 0) {
            context.err()
                    .println("Onsite can't read " + HumanFormat.count(damaged, "damaged record")
                            + ". The export keeps the text under \"damaged\", which an import skips.");
        }
    }
}
