package onsite.app.leetcode;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Scanner;
import onsite.app.command.CommandContext;
import onsite.app.store.PersonId;
import onsite.app.store.Store;
import onsite.app.submissions.PauseRetryingGrader;
import onsite.app.submissions.SharedProgramRunner;
import onsite.app.submissions.VerdictOnlyGrader;
import onsite.app.terminal.ProgressLine;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.JudgingListener;
import onsite.exercise.TestScope;

/// The part of `onsite import` that takes a folder or a list, with its options `--date` and `--yes`.
public record HistoryImportCli(CommandContext context, String date, boolean yes) {
    /// Reads a folder, or the list from a file or standard input. Returns false for a file that names no problem.
    public boolean run(Path path, String list) throws InterruptedException {
        var content = context.loadContent();
        try (Store store = context.openStore();
                var runner = context.programRunner()) {
            var now = context.now().atZone(ZoneId.systemDefault());
            var parser = new SolveParser(
                    content.catalog(), it -> runner.toolchain(it).isPresent(), now);
            list.lines().forEach(parser::addLine);
            if (Files.isDirectory(path)) {
                SolutionFolderReader.read(path, parser);
            } else if (Files.exists(path) && parser.solves.isEmpty()) {
                return false;
            }
            var known = context.practice(content, store.journal()).now();
            var found = new HistoryImport(parser, date, store.journal(), known);
            found.preview().forEach(context.out()::println);
            print("Onsite skipped what it didn't understand:", found.skipped());
            if (found.size() > 0 && (yes || isConfirmed())) {
                add(found, store, content, runner);
            }
        }
        return true;
    }

    private boolean isConfirmed() {
        String question = context.keyboard().isPresent() ? "Import this? [y/N] " : "To import this, add --yes.\n";
        context.out().append("Nothing has changed yet. ").append(question).flush();
        var answers = context.keyboard().map(in -> new Scanner(in, StandardCharsets.UTF_8));
        return answers.map(it -> it.findInLine("(?i)^ *y(es)?\\b")).isPresent();
    }

    private void add(HistoryImport found, Store store, LoadedContent content, SharedProgramRunner runner)
            throws InterruptedException {
        if (!found.toJudge.isEmpty()) {
            var _ = runner.judge(); // asks for consent before anything changes
            context.out().println("Judging. You can stop with Ctrl+C, and import again to continue.");
        }
        found.add();
        HistoryImport.Submitter submitter = (code, at) -> {
            var full = context.grader(code.exercise(), content, runner).orElseThrow();
            var grader = new PauseRetryingGrader(new VerdictOnlyGrader(full), context.clock());
            var judgement = grader.grade(code, new TestScope.All(), JudgingListener.NONE);
            store.inTransaction(() -> {
                var id = store.submissions().acceptImported(PersonId.LOCAL, code, at);
                store.submissions().judged(id, judgement, context.now());
            });
            return judgement;
        };
        List<String> refused = new ArrayList<>();
        try (var progress = new ProgressLine(context.terminal())) {
            for (int i = 0; i < found.toJudge.size(); i++) {
                progress.detail("Judging " + (i + 1) + " of " + found.toJudge.size());
                found.judge(found.toJudge.get(i), submitter).ifPresent(refused::add);
            }
        }
        print(HistoryImport.REFUSED, refused);
        context.out().println("Imported. To see what's next, run ./onsite today.");
    }

    private void print(String heading, List<String> lines) {
        context.out().print(lines.isEmpty() ? "" : heading + "\n  " + String.join("\n  ", lines) + "\n");
    }
}
