package onsite.app;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.command.ReadingCommands;
import onsite.app.platform.command.RemoteCommandSender;
import onsite.app.platform.text.ExitCode;
import onsite.app.platform.text.Terminal;

/// The entry point. Delegates `onsite judge`, `onsite submit` and the [ReadingCommands] to the running server if it
/// can, and otherwise runs the command itself.
///
/// The launcher passes these system properties:
///
/// - `onsite.content`: the content folder
/// - `onsite.snapshot`: where to cache the parsed content
/// - `onsite.templates`: in development, the template source folder
/// - `onsite.out`, `onsite.err`, `onsite.in`: `terminal` if that stream is interactive
/// - `onsite.launcher`: the launcher's own path
/// - `onsite.commit`: for `--version` and Setup, the commit of the clone or package
/// - `onsite.untrained`, `onsite.native`: for a server without an AOT cache (`BackgroundAotTraining`,
///   `SqliteNativeLibrary`)
///
/// Tests share compiled toolchains in `onsite.toolchains`, and generated tests in `onsite.generated`. With
/// `onsite.shrinkingSeconds`, they find the smallest failing input even on a busy machine.
public final class Main {
    private Main() {}

    public static void main(String[] words) {
        try {
            run(words);
        } catch (NoClassDefFoundError | OutOfMemoryError e) { // the JVM's exit code 1 would mean a wrong answer
            System.err.println("Onsite ran out of memory or file handles, or one of its files is damaged: " + e);
            System.exit(ExitCode.JUDGE_ERROR);
        }
    }

    private static void run(String[] words) {
        Map<String, String> environment = System.getenv();
        Terminal terminal = Terminal.of(
                utf8(FileDescriptor.out),
                utf8(FileDescriptor.err),
                "terminal".equals(System.getProperty("onsite.out")),
                "terminal".equals(System.getProperty("onsite.err")),
                environment);
        String named = System.getProperty("onsite.content", "content");
        Path content = Path.of(environment.getOrDefault("ONSITE_CONTENT", named))
                .toAbsolutePath()
                .normalize();
        Path userHome = Path.of(System.getProperty("user.home"));
        boolean judges = words.length > 0 && (words[0].equals("judge") || words[0].equals("submit"));
        // The server would show the days of its own time zone.
        boolean reads = ReadingCommands.include(List.of(words)) && !environment.containsKey("TZ");
        if (judges || reads) {
            RemoteCommandSender.Reply reply =
                    new RemoteCommandSender(terminal, environment, userHome, content).run(List.of(words));
            if (reply.exit().isPresent()) {
                // System.exit would first search every jar for a logger.
                Runtime.getRuntime().halt(reply.exit().getAsInt());
            }
            terminal = terminal.skipping(reply.lines());
        }
        var context = new CommandContext(
                terminal,
                environment,
                userHome,
                content,
                Optional.ofNullable(System.getProperty("onsite.snapshot")).map(Path::of),
                Clock.systemUTC(),
                FeatureRegistry.ALL);
        System.exit(
                FastPathLauncher.run(context, port -> ServerLauncher.untilStopped(context, environment, port), words));
    }

    private static PrintStream utf8(FileDescriptor stream) {
        return new PrintStream(new FileOutputStream(stream), true, StandardCharsets.UTF_8);
    }
}
