package onsite.kattis;

import java.io.IOException;
import java.util.function.Consumer;
import onsite.exercise.Progress;
import onsite.exercise.Submission;
import onsite.workshop.Workplace;
import onsite.workshop.Workshop;

/// Judges with packages in the Kattis format, and checks them. Thread-safe.
public record KattisPackages(Workshop workshop) {

    /// Waits for a free slot, then judges a submission that reads standard input.
    ///
    /// @return Judge Error if the package fails
    /// @throws IOException if Onsite itself failed
    public KattisJudgement judge(KattisPackage pack, Submission submission, Progress progress)
            throws IOException, InterruptedException {
        try (Workplace place = workshop.enter(progress)) {
            return new KattisJudge(place).judge(pack, submission, progress);
        }
    }

    /// Waits for a free slot, then runs everything in a package.
    ///
    /// @param step notified before each step
    public KattisReport check(KattisReading reading, Consumer<String> step) throws IOException, InterruptedException {
        try (Workplace place = workshop.enter(Progress.NONE)) {
            return new KattisCheck(place, new KattisJudge(place)).check(reading, step);
        }
    }
}
