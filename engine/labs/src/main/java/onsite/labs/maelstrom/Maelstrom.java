package onsite.labs.maelstrom;

import java.io.IOException;
import java.util.Random;
import java.util.function.Consumer;
import onsite.exercise.Progress;
import onsite.workshop.Workplace;
import onsite.workshop.Workshop;
import onsite.workshop.language.StandardProgram;
import onsite.workshop.run.Job;

/// Runs a workload against a candidate's nodes.
public final class Maelstrom {
    private Maelstrom() {}

    /// @param random decides requests, delays and partitions. Runs differ anyway, because they depend on real time
    /// @param progress gets a short description of each phase
    /// @throws IOException if our own infrastructure failed
    public static RunReport run(
            Workshop workshop, NodeCommand command, RunSettings settings, Random random, Consumer<String> progress)
            throws IOException, InterruptedException {
        try (Workplace place = workshop.enter(Progress.NONE);
                StandardProgram program = NodeFiles.program(command, workshop);
                Job job = place.runner().job();
                var run = new MaelstromRun(settings, random, progress)) {
            return run.play(job, program);
        }
    }
}
