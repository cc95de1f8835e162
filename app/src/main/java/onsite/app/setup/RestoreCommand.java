package onsite.app.setup;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import onsite.app.command.Surroundings;
import onsite.app.rounds.EventCheck;
import onsite.app.store.Archive;
import onsite.app.store.Backups;
import onsite.app.store.DiskFull;
import onsite.app.store.Entries;
import onsite.app.store.Entry;
import onsite.app.store.Home;
import onsite.app.store.Imported;
import onsite.app.store.Journal;
import onsite.app.store.Kind;
import onsite.app.store.ReadableStore;
import onsite.app.store.Store;
import onsite.app.terminal.BadInput;
import onsite.app.terminal.Exit;
import onsite.app.text.Words;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// A restore is an import, so it only adds rows, and a running server sees them at once.
@Command(name = "restore", description = "Brings back what's missing from a backup. Keeps what you've done since.")
public final class RestoreCommand implements Callable<Integer> {
    /// The kinds of entries that a restore undeletes. Transcripts stay erased.
    private static final List<Kind<?>> DELETABLE =
            List.of(Kind.STORY, Kind.OFFER, Kind.DATA_POINT, Kind.OWN_EXERCISE, Kind.WIN);

    private final Surroundings surroundings;

    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "a backup, or another data folder; default: your latest backup")
    private @Nullable Path named;

    public RestoreCommand(Surroundings surroundings) {
        this.surroundings = surroundings;
    }

    @Override
    public Integer call() throws IOException {
        Path database = surroundings.home().database();
        Path file = backup(database);
        PrintStream out = surroundings.terminal().out();
        try (ReadableStore backup = ReadableStore.ofBackup(file)) {
            backup.losses().ifPresent(losses -> RecoverCommand.print(file, losses, out));
            RecoverCommand.recover(surroundings);
            try (Store store = Store.open(database)) {
                int added = add(backup.store(), store, file);
                int undeleted = 0;
                for (Kind<?> kind : DELETABLE) {
                    undeleted += undelete(kind, backup.store().journal(), store.journal());
                }
                out.println(words(file, added, undeleted));
            }
        }
        return Exit.DONE;
    }

    private Path backup(Path database) {
        var backups = new Backups(database);
        if (named == null) {
            return backups.all().stream()
                    .findFirst()
                    .orElseThrow(() -> new BadInput(
                            "There is no backup in " + backups.folder() + ". Name one: ./onsite restore FILE."))
                    .file();
        }
        Path file = Files.isDirectory(named) ? new Home(named).database() : named;
        if (file.toString().endsWith(".json")) {
            throw new BadInput(file + " looks like an export. Use ./onsite import for it.");
        }
        return Stream.of(file, backups.folder().resolve(file))
                .filter(Files::isRegularFile)
                .findFirst()
                .orElseThrow(() -> new BadInput("There is no file " + file + "."));
    }

    private int add(Store from, Store to, Path name) throws IOException {
        Path export = Files.createTempFile("onsite-restore", ".json");
        try {
            try (OutputStream out = Files.newOutputStream(export)) {
                new Archive(from, from.journal(), EventCheck::complaint)
                        .write(out, surroundings.clock().instant());
            }
            try (InputStream in = Files.newInputStream(export)) {
                Imported imported = new Archive(to, to.journal(), EventCheck::complaint).read(in, name.toString());
                return imported.added().values().stream()
                        .mapToInt(Integer::intValue)
                        .sum();
            }
        } catch (IOException e) {
            throw DiskFull.caused(e) ? new DiskFull(export, e) : new UncheckedIOException(e);
        } finally {
            Files.deleteIfExists(export);
        }
    }

    private <T> int undelete(Kind<T> kind, Journal backup, Journal journal) {
        Entries<T> here = journal.entries(kind);
        List<String> deleted = backup.entries(kind).current().stream()
                .map(Entry::id)
                .filter(id -> here.find(id).filter(Entry::removed).isPresent())
                .toList();
        deleted.forEach(id -> here.restore(id, surroundings.clock().instant()));
        return deleted.size();
    }

    private static String words(Path file, int added, int undeleted) {
        List<String> parts = new ArrayList<>();
        if (added > 0) {
            parts.add(Words.count(added, "missing record", "missing records"));
        }
        if (undeleted > 0) {
            parts.add(Words.count(undeleted, "item", "items") + " that you had deleted");
        }
        return parts.isEmpty()
                ? "Everything in " + file + " is already here."
                : "Restored " + String.join(" and ", parts) + " from " + file + ".";
    }
}
