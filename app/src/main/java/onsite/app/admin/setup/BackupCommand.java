package onsite.app.admin.setup;

import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.database.BackupService;
import onsite.app.platform.text.BadInputException;
import onsite.exercise.text.HumanFormat;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "backup", description = "Copies all your data to one file, even while Onsite runs.")
public final class BackupCommand implements Runnable {
    private final CommandContext context;

    @Parameters(
            paramLabel = "FILE|FOLDER",
            arity = "0..1",
            description = "where to put it; default: the folder backups in your data folder")
    private @Nullable Path target;

    @Option(names = "--list", description = "list the backups in your data folder instead")
    private boolean list;

    public BackupCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        Path database = context.home().database();
        ZonedDateTime now = context.now().atZone(ZoneId.systemDefault());
        var backups = new BackupService(database);
        PrintStream out = context.out();
        if (list) {
            List<BackupsView.Row> rows = BackupsView.of(backups, now).rows();
            if (rows.isEmpty()) {
                out.println("You have no backups yet. ./onsite backup makes one.");
            }
            rows.forEach(row -> out.printf("%-23s %9s  %s%n", row.at().exact(), row.size(), row.file()));
            return;
        }
        Path file = target == null ? backups.folder().resolve(BackupService.manualName(now)) : target;
        if (Files.isDirectory(file)) {
            file = file.resolve("onsite-" + BackupService.manualName(now));
        }
        if (target != null && Files.exists(file)) {
            throw new BadInputException(file + " already exists. Choose another name, or name a folder.");
        }
        if (target != null && !Files.isDirectory(file.toAbsolutePath().resolveSibling("."))) {
            throw new BadInputException("The folder for " + file + " doesn't exist.");
        }
        try (Store store = Store.open(database, context.migrations())) {
            backups.save(store, file, now.toInstant());
        }
        out.println("Wrote " + file + " (" + HumanFormat.bytes(file.toFile().length()) + ").");
    }
}
