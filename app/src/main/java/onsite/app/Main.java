package onsite.app;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import onsite.app.command.Surroundings;
import onsite.app.terminal.Terminal;

/// Starts the program.
///
/// The launcher says by system properties what Java can't find out: `onsite.content`, the folder of
/// the content; `onsite.snapshot`, where what it was read as may be kept; `onsite.templates`, in
/// development, the folder of the templates' source; `onsite.out` and `onsite.err`, `terminal`
/// where a person reads that stream; `onsite.in`, `terminal` where a person can answer a question.
/// Tests share compiled toolchains in `onsite.toolchains`, and generated tests in
/// `onsite.generated`.
public final class Main {
    private Main() {}

    public static void main(String[] words) {
        Map<String, String> environment = System.getenv();
        Terminal terminal =
                Terminal.of(
                        utf8(FileDescriptor.out),
                        utf8(FileDescriptor.err),
                        "terminal".equals(System.getProperty("onsite.out")),
                        "terminal".equals(System.getProperty("onsite.err")),
                        environment);
        Path content =
                Path.of(
                        environment.getOrDefault(
                                "ONSITE_CONTENT", System.getProperty("onsite.content", "content")));
        var surroundings =
                new Surroundings(
                        terminal,
                        environment,
                        Path.of(System.getProperty("user.home")),
                        content.toAbsolutePath().normalize(),
                        Optional.ofNullable(System.getProperty("onsite.snapshot")).map(Path::of),
                        Clock.systemUTC(),
                        Features.ALL);
        System.exit(
                QuickStart.run(
                        surroundings,
                        port -> Serving.untilStopped(surroundings, environment, port),
                        words));
    }

    private static PrintStream utf8(FileDescriptor stream) {
        return new PrintStream(new FileOutputStream(stream), true, StandardCharsets.UTF_8);
    }
}
