package onsite.app;

import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import onsite.app.exercises.coding.JudgeCommand;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.command.CommandErrorHandler;
import onsite.app.platform.text.Terminal;
import onsite.app.platform.web.EnvironmentProxySelector;

/// The fast path for plain `serve` and `judge` commands. Bypasses picocli, because loading it would delay the first
/// page or the verdict.
public final class FastPathLauncher {
    static final int PORT = 7373;
    static final int PORT_MAX = 65_535;
    private static final Pattern DIGITS = Pattern.compile("[0-9]{1,5}");

    private FastPathLauncher() {}

    /// Parses `[serve] [--port N]`. Empty for any other arguments, and for a port that's out of range.
    public static OptionalInt port(String... words) {
        List<String> left = List.of(words);
        if (!left.isEmpty() && left.getFirst().equals("serve")) {
            left = left.subList(1, left.size());
        }
        if (left.isEmpty()) {
            return OptionalInt.of(PORT);
        }
        if (left.size() != 2
                || !left.getFirst().equals("--port")
                || !DIGITS.matcher(left.getLast()).matches()) {
            return OptionalInt.empty();
        }
        int port = Integer.parseInt(left.getLast());
        return port <= PORT_MAX ? OptionalInt.of(port) : OptionalInt.empty();
    }

    /// Runs any command to completion.
    ///
    /// @param server serves on a port until shutdown, and returns the exit code
    /// @return the exit code
    static int run(CommandContext context, IntFunction<Integer> server, String... words) {
        EnvironmentProxySelector.install(context.environment());
        OptionalInt port = port(words);
        if (port.isPresent()) {
            return run(context.terminal(), () -> server.apply(port.getAsInt()));
        }
        return JudgeCommand.ofPlain(context, words)
                .map(judge -> run(context.terminal(), judge))
                .orElseGet(() -> RootCommand.run(context, server, words));
    }

    private static int run(Terminal terminal, Callable<Integer> command) {
        try {
            return command.call();
        } catch (Exception e) {
            return CommandErrorHandler.report(e, terminal);
        } finally {
            terminal.out().flush();
            terminal.err().flush();
        }
    }
}
