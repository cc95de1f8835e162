package onsite.app;

import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.text.Terminal;

/// The context of a server or a command under test: a data folder of its own, and usually [TestContent#FEW].
public final class TestContext {
    private TestContext() {}

    public static CommandContext of(Path home, PrintStream out) {
        return of(home, out, Clock.systemUTC());
    }

    public static CommandContext of(Path home, PrintStream out, Clock clock) {
        return of(home, TestContent.FEW, out, clock);
    }

    public static CommandContext of(Path home, Path content, PrintStream out, Clock clock) {
        return new CommandContext(
                Terminal.of(out, out, false, false, Map.of()),
                Map.of("ONSITE_HOME", home.toString()),
                home,
                content,
                Optional.of(TestContent.snapshotOf(content)),
                clock,
                FeatureRegistry.ALL);
    }
}
