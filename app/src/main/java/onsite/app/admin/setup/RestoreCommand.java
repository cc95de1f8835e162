package onsite.app.admin.setup;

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
import onsite.app.platform.cards.CardAllowance;
import onsite.app.platform.cards.CardStore;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.rounds.ImportedRoundValidator;
import onsite.app.platform.schedule.ApplicationStore;
import onsite.app.platform.store.DataFolder;
import onsite.app.platform.store.DiskFullException;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.LinkedKind;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.TemporaryFiles;
import onsite.app.platform.store.database.BackupService;
import onsite.app.platform.store.database.ReadOnlyStoreOpener;
import onsite.app.platform.store.export.ExportArchive;
import onsite.app.platform.store.export.ImportResult;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.ExitCode;
import onsite.exercise.text.HumanFormat;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// A restore is an import, so it only adds rows, and a running server sees them at once.
@Command(name = "restore", description = "Brings back what's missing from a backup. Keeps what you've done since.")
public final class RestoreCommand implements Callable<Integer> {
    /// The kinds whose entries a restore undeletes one by one. Applications and cards have their own rules.
    /// Transcripts, and whatever else was erased, stay erased.
    private static final List<LinkedKind> DELETABLE = List.of(
            LinkedKind.STORY,
            LinkedKind.OFFER,
            LinkedKind.DATA_POINT,
            LinkedKind.OWN_EXERCISE,
            LinkedKind.WIN,
            LinkedKind.NOTE,
            LinkedKind.PASTED_QUESTION,
            LinkedKind.PASTED_PROBLEM,
            LinkedKind.PASTED_DESIGN,
            LinkedKind.OWN_LIST);

    private final CommandContext context;

    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "a backup, or another data folder; default: your latest backup")
    private @Nullable Path named;

    public RestoreCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        Path database = context.home().database();
        Path file = backup(database);
        PrintStream out = context.out();
        try (ReadOnlyStoreOpener backup = ReadOnlyStoreOpener.ofBackup(file, context.migrations())) {
            backup.losses().ifPresent(losses -> RecoverCommand.print(file, losses, out));
            RecoverCommand.recover(context);
            try (Store store = Store.open(database, context.migrations())) {
                ImportResult imported = add(backup.store(), store, file);
                Journal saved = backup.store().journal();
                out.println(words(file, imported, undelete(saved, store.journal())));
                if (!new CardStore(store.journal())
                        .removedSince(new CardStore(saved))
                        .isEmpty()) {
                    out.println("Some deleted cards didn't come back, because of " + CardAllowance.LIMIT + ".");
                }
            }
        }
        return ExitCode.DONE;
    }

    private Path backup(Path database) {
        var backups = new BackupService(database);
        if (named == null) {
            return backups.all().stream()
                    .findFirst()
                    .orElseThrow(() -> new BadInputException(
                            "There is no backup in " + backups.folder() + ". Name one: ./onsite restore FILE."))
                    .file();
        }
        Path file = Files.isDirectory(named) ? new DataFolder(named).database() : named;
        if (file.toString().endsWith(".json")) {
            throw new BadInputException(file + " looks like an export. Use ./onsite import for it.");
        }
        return Stream.of(file, backups.folder().resolve(file))
                .filter(Files::isRegularFile)
                .findFirst()
                .orElseThrow(() -> new BadInputException("There is no file " + file + "."));
    }

    private ImportResult add(Store from, Store to, Path name) throws IOException {
        Path export = TemporaryFiles.file();
        try {
            try (OutputStream out = Files.newOutputStream(export)) {
                new ExportArchive(from, from.journal(), ImportedRoundValidator::check).write(out, context.now());
            }
            try (InputStream in = Files.newInputStream(export)) {
                return new ExportArchive(to, to.journal(), ImportedRoundValidator::check).read(in, name.toString());
            }
        } catch (IOException e) {
            throw DiskFullException.caused(e) ? new DiskFullException(export, e) : new UncheckedIOException(e);
        } finally {
            Files.deleteIfExists(export);
        }
    }

    private int undelete(Journal backup, Journal journal) {
        int undeleted = journal.trash().undelete(backup.trash(), context.now())
                + new ApplicationStore(journal).undelete(new ApplicationStore(backup), context.now())
                + new CardStore(journal).undelete(new CardStore(backup), context.now());
        for (LinkedKind kind : DELETABLE) {
            undeleted += undelete(JournalEntryKind.named(kind.word()), backup, journal);
        }
        return undeleted;
    }

    private <T> int undelete(JournalEntryKind<T> kind, Journal backup, Journal journal) {
        JournalEntries<T> here = journal.entries(kind);
        List<String> deleted = backup.entries(kind).current().stream()
                .map(JournalEntry::id)
                .filter(id -> here.find(id).filter(JournalEntry::removed).isPresent())
                .toList();
        deleted.forEach(id -> here.restore(id, context.now()));
        return deleted.size();
    }

    private static String words(Path file, ImportResult imported, int undeleted) {
        int added =
                imported.added().values().stream().mapToInt(Integer::intValue).sum();
        List<String> parts = new ArrayList<>();
        if (added > 0) {
            parts.add(HumanFormat.count(added, "missing record"));
        }
        if (undeleted > 0) {
            parts.add(HumanFormat.count(undeleted, "item") + " that you had deleted");
        }
        boolean hasErased = imported.erased() > 0;
        String restored = parts.isEmpty()
                ? "Everything " + (hasErased ? "else " : "") + "in " + file + " is already here."
                : "Restored " + String.join(" and ", parts) + " from " + file + ".";
        return (hasErased ? "What you erased stays erased. " : "") + restored;
    }
}
