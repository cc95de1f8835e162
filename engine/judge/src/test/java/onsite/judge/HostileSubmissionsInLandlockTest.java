package onsite.judge;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import onsite.runner.ProgramRunner;
import onsite.runner.ProgramRunnerSettings;
import onsite.runner.sandbox.SandboxSelector;
import org.junit.jupiter.api.Tag;

/// The same attacks on a machine like a container: no namespaces, and no cgroups.
@Tag("long")
class HostileSubmissionsInLandlockTest extends HostileSubmissionsTest {
    @Override
    ProgramRunner open(ProgramRunnerSettings settings) throws IOException {
        String before = System.getProperty(SandboxSelector.ONLY, "");
        System.setProperty(SandboxSelector.ONLY, "landlock+rlimits");
        try {
            ProgramRunner runner = ProgramRunner.open(settings);
            assertThat(runner.sandbox()).isIn("landlock+rlimits", "none+rlimits");
            return runner;
        } finally {
            System.setProperty(SandboxSelector.ONLY, before);
        }
    }
}
