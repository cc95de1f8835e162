package onsite.labs.maelstrom;

import java.io.IOException;
import java.util.Random;
import onsite.exercise.JudgingListener;
import onsite.runner.ExecutionSlot;
import onsite.runner.ProgramRunner;
import onsite.runner.language.StdioProgram;
import onsite.runner.run.ProgramGroup;

/// Runs a workload against a candidate's nodes.
public final class MaelstromRunner {
    private MaelstromRunner() {}

    /// @param random decides requests, delays and partitions. Runs differ anyway, because they depend on real time
    /// @throws IOException if our own infrastructure failed
    public static RunReport run(
            ProgramRunner runner, NodeLaunchSpec command, RunSettings settings, Random random, RunListener listener)
            throws IOException, InterruptedException {
        try (ExecutionSlot slot = runner.acquire(JudgingListener.NONE);
                StdioProgram program = NodeSandboxMounts.program(command, runner);
                ProgramGroup job = slot.runner().job();
                var run = new MaelstromRun(settings, random, listener)) {
            return run.play(job, program);
        }
    }
}
