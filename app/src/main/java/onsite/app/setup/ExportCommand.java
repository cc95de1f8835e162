package onsite.app.setup;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import onsite.app.command.Surroundings;
import onsite.app.rounds.EventCheck;
import onsite.app.store.Archive;
import onsite.app.store.DiskFull;
import onsite.app.store.ReadableStore;
import onsite.app.store.Store;
import onsite.app.terminal.AtomicFile;
import onsite.app.terminal.BadInput;
import onsite.app.terminal.Exit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "export", description = "Exports all your data as JSON.")
public final class ExportCommand implements Callable<Integer> {
    private final Surroundings surroundings;

    @Parameters(paramLabel = "FILE|-", description = "the file to write; - for standard output")
    private String target = "";

    public ExportCommand(Surroundings surroundings) {
        this.surroundings = surroundings;
    }

    @Override
    public Integer call() {
        Path database = surroundings.home().database();
        try (ReadableStore readable = ReadableStore.ofDatabase(database)) {
            readable.losses()
                    .ifPresent(losses -> RecoverCommand.print(
                            database, losses, surroundings.terminal().err()));
            Store store = readable.store();
            var archive = new Archive(store, store.journal(), EventCheck::complaint);
            if (target.equals("-")) {
                PrintStream out = surroundings.terminal().out();
                archive.write(out, surroundings.clock().instant());
                out.println();
                if (out.checkError()) { // a PrintStream never throws
                    throw new BadInput(
                            "The export is incomplete: standard output was closed, or its disk is" + " full.");
                }
            } else {
                AtomicFile.write(
                        Path.of(target),
                        out -> archive.write(out, surroundings.clock().instant()));
                surroundings.terminal().err().println("Wrote " + target + ".");
            }
            return Exit.DONE;
        } catch (IOException e) {
            if (DiskFull.caused(e)) {
                throw new DiskFull(Path.of(target), e);
            }
            throw new BadInput(target + " can't be written: " + e.getMessage() + ".", e);
        }
    }
}
