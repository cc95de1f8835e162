package onsite.app.coding;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import onsite.app.command.Surroundings;
import onsite.app.submissions.Languages;
import onsite.app.submissions.SharedWorkshop;
import onsite.app.terminal.BadInput;
import onsite.app.terminal.ProgressLine;
import onsite.app.terminal.Terminal;
import onsite.exercise.Submission;
import onsite.exercise.Verdict;
import onsite.kattis.KattisJudgement;
import onsite.kattis.KattisPackage;
import onsite.kattis.KattisPackages;
import onsite.kattis.KattisReading;

/// Judges against a Kattis package. Always runs in this process, because the server only knows Onsite's own exercises.
final class PackageJudge {
    private final Surroundings surroundings;
    private final KattisPackage pack;
    private final List<String> remarks;

    /// @throws BadInput if the package is unusable
    PackageJudge(Surroundings surroundings, Path folder) {
        this.surroundings = surroundings;
        KattisReading reading = KattisPackage.read(folder);
        this.remarks = reading.remarks();
        this.pack = reading.pack().orElseThrow(() -> refusal(folder, reading));
    }

    private static BadInput refusal(Path folder, KattisReading reading) {
        int more = reading.obstacles().size() - 1;
        return new BadInput("The package "
                + folder
                + " can't be judged with: "
                + reading.obstacles().getFirst()
                + (more > 0 ? " (and " + more + " more; ./onsite content check lists them)" : "")
                + ".");
    }

    Verdict print(SubmittedFiles files, boolean json) throws InterruptedException {
        KattisJudgement judgement = judge(files.to(pack));
        Terminal terminal = surroundings.terminal();
        if (json) {
            terminal.out().println(KattisJson.write(judgement, remarks));
        } else {
            KattisText.lines(judgement, remarks, pack.name(), terminal.paint()).forEach(terminal.out()::println);
        }
        return judgement.verdict();
    }

    private KattisJudgement judge(Submission submission) throws InterruptedException {
        try (SharedWorkshop shared = surroundings.workshopForOneIn(submission.language());
                var progress = new ProgressLine(surroundings.terminal())) {
            Languages.require(shared.workshop().toolchain(submission.language()), submission.language(), BadInput::new);
            return new KattisPackages(shared.workshop()).judge(pack, submission, progress);
        } catch (IOException e) {
            throw new BadInput("Judging failed: " + e.getMessage() + ".", e);
        }
    }
}
