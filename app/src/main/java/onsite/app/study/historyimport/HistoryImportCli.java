package onsite.app.study.historyimport;

import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.store.export.ImportReceipt;
import onsite.app.platform.submissions.PauseRetryingGrader;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.submissions.VerdictOnlyGrader;
import onsite.app.platform.text.ProgressLine;
import onsite.app.study.importpreview.ImportAnswers;
import onsite.app.study.importpreview.ImportDialog;
import onsite.app.study.importpreview.PendingImport;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.Grader;
import onsite.exercise.JudgingListener;
import onsite.exercise.TestScope;

/// The part of `onsite import` that takes a folder or a list, with its options `--date` and `--yes`.
public record HistoryImportCli(CommandContext context, ImportDialog dialog, String date, boolean yes) {
    public void run(String source, String list, SolutionFolder folder) throws InterruptedException {
        LoadedContent content = context.loadContent();
        try (Store store = context.openStore();
                var runner = context.programRunner()) {
            var reader = new HistoryReader(
                    content,
                    language -> runner.toolchain(language).isPresent(),
                    context.now().atZone(ZoneId.systemDefault()));
            PracticeSnapshot known = context.practice(content, store.journal()).now();
            Optional<HistoryImport> agreed =
                    agreed(answers -> reader.prepare(list, folder, date, answers, store.journal(), known));
            if (agreed.isPresent()) {
                if (agreed.get().needsJudge()) {
                    var _ = runner.judge(); // asks for consent before anything changes
                }
                add(source, agreed.get(), store);
            }
            if (yes || dialog.isInteractive()) {
                for (ImportReceipt receipt : store.journal().imports().current()) {
                    judgeWaiting(receipt, store, content, runner);
                }
            }
        }
    }

    public void runList(String source, String text) {
        LoadedContent content = context.loadContent();
        try (Store store = context.openStore()) {
            var reader = new HistoryReader(content, _ -> false, context.now().atZone(ZoneId.systemDefault()));
            PracticeSnapshot known = context.practice(content, store.journal()).now();
            var input = new ListImport.Input(source, text, date);
            agreed(answers -> new ListImport(content, reader, input, answers, store.journal(), known))
                    .ifPresent(list -> add(source, list, store));
        }
    }

    /// Empty if nothing is new, or the user didn't agree.
    private <T extends PendingImport> Optional<T> agreed(Function<ImportAnswers, T> read) {
        Optional<T> agreed = yes ? Optional.of(dialog.show(read)) : dialog.confirm(read);
        return agreed.filter(pending -> pending.preview().amount().isPresent());
    }

    private void add(String source, PendingImport pending, Store store) {
        store.journal().imports().from(source, () -> pending.add(context.now())).forEach(context.out()::println);
        context.out().println(ImportDialog.UNDO);
    }

    private void judgeWaiting(ImportReceipt receipt, Store store, LoadedContent content, SharedProgramRunner runner)
            throws InterruptedException {
        List<StoredSubmission> waiting =
                ImportedVerdicts.of(receipt, store.journal(), content.catalog()).waiting();
        if (waiting.isEmpty()) {
            return;
        }
        context.out().println("Judging. You can stop with Ctrl+C: the server or your next import judges the rest.");
        try (var progress = new ProgressLine(context.terminal())) {
            for (int i = 0; i < waiting.size(); i++) {
                progress.detail("Judging " + (i + 1) + " of " + waiting.size());
                StoredSubmission stored = waiting.get(i);
                Optional<Grader> full = context.grader(stored.submission().exercise(), content, runner);
                // A running server judges them, too.
                if (full.isPresent()
                        && store.submissions()
                                .find(stored.id())
                                .filter(StoredSubmission::owed)
                                .isPresent()) {
                    var grader = new PauseRetryingGrader(VerdictOnlyGrader.forImport(full.get()), context.clock());
                    store.submissions()
                            .judged(
                                    stored.id(),
                                    grader.grade(stored.submission(), new TestScope.All(), JudgingListener.NONE),
                                    context.now());
                }
            }
        }
        var verdicts = ImportedVerdicts.of(receipt, store.journal(), content.catalog());
        dialog.section(ImportedVerdicts.FAILED, verdicts.failed());
        dialog.section(ImportedVerdicts.UNJUDGED, verdicts.unjudged());
        context.out().println("Done. To see what's next, run ./onsite today.");
    }
}
