package onsite.app.exercises.coding;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.submissions.LanguageLookup;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.ProgressLine;
import onsite.app.platform.text.Terminal;
import onsite.exercise.Submission;
import onsite.exercise.Verdict;
import onsite.kattis.KattisJudgement;
import onsite.kattis.KattisPackage;
import onsite.kattis.KattisReadResult;
import onsite.kattis.KattisService;

/// Judges against a Kattis package. Always runs in this process, because the server only knows Onsite's own exercises.
final class KattisPackageJudge {
    private final CommandContext context;
    private final KattisPackage pack;
    private final List<String> remarks;

    /// @throws BadInputException if the package is unusable
    KattisPackageJudge(CommandContext context, Path folder) {
        this.context = context;
        KattisReadResult reading = KattisPackage.read(folder);
        this.remarks = new ArrayList<>(reading.remarks());
        this.pack = reading.pack().orElseThrow(() -> refusal(folder, reading));
    }

    private static BadInputException refusal(Path folder, KattisReadResult reading) {
        int more = reading.obstacles().size() - 1;
        String rest = more > 0 ? " (and " + more + " more; ./onsite content check lists them)" : "";
        return new BadInputException("The package %s can't be judged with: %s%s."
                .formatted(folder, reading.obstacles().getFirst(), rest));
    }

    Verdict print(SubmittedFiles files, boolean json) throws InterruptedException {
        KattisJudgement judgement = judge(files.to(pack));
        Terminal terminal = context.terminal();
        if (json) {
            terminal.out().println(KattisJson.write(judgement, remarks));
        } else {
            KattisJudgementFormatter.lines(judgement, remarks, pack.name(), terminal.paint())
                    .forEach(terminal.out()::println);
        }
        return judgement.verdict();
    }

    private KattisJudgement judge(Submission submission) throws InterruptedException {
        try (SharedProgramRunner shared = context.runnerForOneSubmission(submission.language());
                var progress = new ProgressLine(context.terminal())) {
            LanguageLookup.require(
                    shared.runner().toolchain(submission.language()), submission.language(), BadInputException::new);
            KattisJudgement judgement = new KattisService(shared.runner()).judge(pack, submission, progress);
            String fallback = shared.fallbackNote(submission.language());
            if (!fallback.isEmpty()) {
                remarks.add(fallback);
            }
            return judgement;
        } catch (IOException e) {
            throw new BadInputException("Judging failed: " + e.getMessage() + ".", e);
        }
    }
}
