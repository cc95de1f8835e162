package onsite.kattis;

import java.io.IOException;
import java.util.function.Consumer;
import onsite.exercise.JudgingListener;
import onsite.exercise.Submission;
import onsite.runner.ExecutionSlot;
import onsite.runner.ProgramRunner;

/// Judges with packages in the Kattis format, and checks them. Thread-safe.
public record KattisService(ProgramRunner runner) {

    /// Waits for a free slot, then judges a submission that reads standard input.
    ///
    /// @return Judge Error if the package fails
    /// @throws IOException if Onsite itself failed
    public KattisJudgement judge(KattisPackage pack, Submission submission, JudgingListener progress)
            throws IOException, InterruptedException {
        try (ExecutionSlot slot = runner.acquire(progress)) {
            return new KattisJudge(slot).judge(pack, submission, progress);
        }
    }

    /// Waits for a free slot, then runs everything in a package.
    ///
    /// @param step notified before each step
    public KattisCheckReport check(KattisReadResult reading, Consumer<String> step)
            throws IOException, InterruptedException {
        try (ExecutionSlot slot = runner.acquire(JudgingListener.NONE)) {
            return new KattisCheck(slot, reading, step).run();
        }
    }
}
