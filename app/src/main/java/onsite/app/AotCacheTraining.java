package onsite.app;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.store.database.SqliteNativeLibrary;
import onsite.app.platform.text.Terminal;
import onsite.runner.sandbox.HostProgram;

/// The training run for the JVM's ahead-of-time (AOT) cache: loads the classes that startup needs.
///
/// The launcher runs it once after each build, with `-XX:AOTCacheOutput`. It starts the program in an empty data
/// folder, requests a few pages, practices, makes a plan, judges a few submissions as the command line does, and exits.
/// It also caches what every start would otherwise recreate: the parsed content, the class caches of the judge's
/// workers, and [SqliteNativeLibrary].
///
/// `onsite judge` gets two smaller caches, in the folder in `onsite.caches`: `client.aot` for when a server is running,
/// and `judge.aot` for when none is.
public final class AotCacheTraining {
    private static final List<String> PATHS = List.of(
            "/today",
            "/review",
            "/progress",
            "/problems",
            "/practice",
            "/search?q=two+sum",
            "/problems/two-sum",
            "/roadmap",
            "/approaches",
            "/api/v1/problems",
            "/metrics");

    /// Generous, because the training gets only the processor time that nothing else wants.
    private static final int SECONDS_MAX = 3_600;

    private AotCacheTraining() {}

    public static void main(String[] words) throws IOException, InterruptedException {
        var nowhere = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        var context = new CommandContext(
                Terminal.of(nowhere, nowhere, false, false, Map.of()),
                System.getenv(),
                Path.of(System.getProperty("user.home")),
                Path.of(System.getProperty("onsite.content", "content")),
                Optional.ofNullable(System.getProperty("onsite.snapshot")).map(Path::of),
                Clock.systemUTC(),
                FeatureRegistry.ALL);
        SqliteNativeLibrary.unpack();
        RootCommand.run(context, port -> 0, "problems");
        List<String> java = judge(context, "Solution.java");
        try (Server server = Server.start(context, 0)) {
            // Pages come last, because Today starts to generate tests that nobody needs here.
            var _ = context.server().run(java);
            train("client.aot", java);
            for (String path : PATHS) {
                visit(server, path, "");
            }
            // Most journals have some practice and an application.
            visit(server, "/review", "card=java-sealed-switch&rating=3&seen=0");
            visit(server, "/review", "card=java-sealed-switch&rating=3&seen=1");
            visit(server, "/plan/exercises", "name=Pairs&difficulty=easy&minutes=20");
            visit(server, "/applications", "company=Google&role=Engineer");
            LocalDate interview = LocalDate.now(ZoneId.systemDefault()).plusWeeks(8);
            visit(server, "/welcome", "company=google&hours=2&date=" + interview);
            visit(server, "/today", "");
            visit(server, "/plan", "");
        }
        for (List<String> line : List.of(judge(context, "solution.py"), java)) {
            FastPathLauncher.run(context, port -> 0, line.toArray(String[]::new));
        }
        train("judge.aot", java);
        System.exit(0);
    }

    /// @return the command-line arguments
    private static List<String> judge(CommandContext context, String solution) {
        Path file = context.content()
                .resolve("problems/two-sum/submissions/accepted")
                .resolve(solution);
        return List.of("judge", "--problem", "two-sum", file.toString());
    }

    /// Writes a cache for one command line, from a JVM with the same options as this one.
    private static void train(String name, List<String> words) throws IOException, InterruptedException {
        Path cache = Path.of(System.getProperty("onsite.caches"), name);
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> !option.startsWith("-XX:AOT"))
                .forEach(command::add);
        command.add("-XX:AOTCacheOutput=" + cache);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
        command.addAll(words);
        var builder = new ProcessBuilder(command).inheritIO();
        builder.environment().remove("ONSITE_CONTENT");
        if (HostProgram.await("The training for " + name, builder.start(), SECONDS_MAX)
                        .status()
                != 0) {
            Files.deleteIfExists(cache);
        }
    }

    /// @param form the body to POST; empty for a GET
    private static void visit(Server server, String path, String form) throws IOException {
        if (URI.create(server.address() + path).toURL().openConnection() instanceof HttpURLConnection connection) {
            connection.setReadTimeout(SECONDS_MAX * 1_000);
            connection.setRequestProperty("Accept", "text/html");
            connection.setRequestProperty("Authorization", server.token().authorization());
            if (!form.isEmpty()) {
                connection.setDoOutput(true);
                connection.getOutputStream().write(form.getBytes(StandardCharsets.UTF_8));
            }
            connection.getResponseCode();
            try (InputStream answer =
                    connection.getErrorStream() != null ? connection.getErrorStream() : connection.getInputStream()) {
                answer.readAllBytes();
            }
        }
    }
}
