package onsite.app.admin.setup;

import java.io.PrintStream;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.store.database.BackupService;
import onsite.app.platform.store.database.DataLossReport;
import onsite.app.platform.store.database.DatabaseRecovery;
import onsite.exercise.text.HumanFormat;
import picocli.CommandLine.Command;

@Command(name = "recover", description = "Rescues what can be read from a damaged database, and lists what's lost.")
public record RecoverCommand(CommandContext context) implements Runnable {
    private static final int LINES_MAX = 15;

    @Override
    public void run() {
        Path database = context.home().database();
        PrintStream out = context.out();
        Optional<DatabaseRecovery> recovery = recover(context);
        if (recovery.isEmpty()) {
            out.println(database + " isn't damaged, so nothing was changed.");
            return;
        }
        DataLossReport losses = recovery.get().losses();
        if (!(losses.lost().isEmpty() && losses.complete())
                && !new BackupService(database).all().isEmpty()) {
            out.println("Run ./onsite restore to add what's missing from your latest backup.");
        }
    }

    /// Recovers the database if it's damaged, and prints the result.
    static Optional<DatabaseRecovery> recover(CommandContext context) {
        Path database = context.home().database();
        PrintStream out = context.out();
        Optional<DatabaseRecovery> recovery = DatabaseRecovery.run(
                database, context.migrations(), context.now().atZone(ZoneId.systemDefault()));
        recovery.ifPresent(done -> {
            print(database, done.losses(), out);
            if (done.losses().lost().size() > LINES_MAX) {
                out.println("The whole list is in " + done.list() + ".");
            }
            out.println("Your data is in a new database now. If Onsite is running, restart it. The"
                    + " damaged file is "
                    + done.damaged()
                    + ".");
        });
        return recovery;
    }

    static void print(Path damaged, DataLossReport losses, PrintStream out) {
        List<String> lost = losses.lost();
        out.printf(
                "%s is damaged. Rescued %s%s%n",
                damaged,
                HumanFormat.count(losses.rescued(), "record"),
                lost.isEmpty() ? losses.complete() ? ", and lost none." : "." : ", and lost " + lost.size() + ":");
        lost.stream().limit(LINES_MAX).forEach(line -> out.println("  " + line));
        if (lost.size() > LINES_MAX) {
            out.println("  and " + (lost.size() - LINES_MAX) + " more");
        }
        if (!losses.complete()) {
            out.println("The damage also hides what the file contained, so Onsite can't tell whether"
                    + " anything else is missing.");
        }
    }
}
