package onsite.browser;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.catalog.Decks;
import onsite.exercise.Card;
import onsite.runner.ProgramRunner;

/// The program, running as a process of its own on a free port with a home of its own.
final class Onsite implements AutoCloseable {
    private static final Pattern ADDRESS = Pattern.compile("http://\\S+");

    private final Process process;
    private final String address;

    private Onsite(Process process, String address) {
        this.process = process;
        this.address = address;
    }

    /// For all tests of a process. It warms up its languages as a user's does; the others wait until one is used.
    static Onsite shared(Path home) {
        return start(home, 0, Map.of("JDK_JAVA_OPTIONS", sharedCaches()));
    }

    /// @param home a folder that may be empty
    static Onsite start(Path home) {
        return start(home, 0);
    }

    /// @param port 0 for any that is free
    static Onsite start(Path home, int port) {
        return start(home, port, Map.of());
    }

    /// With every exercise, as a user sees it. Tests use the fixed [#content] instead.
    static Onsite withAllContent(Path home) {
        Path all = Path.of("../../content").toAbsolutePath().normalize();
        return start(home, 0, Map.of("ONSITE_CONTENT", all.toString()));
    }

    /// A group's server, which nobody has joined yet.
    ///
    /// @param database see [onsite.testing.TestPostgreSql]
    static Onsite forGroup(Path home, String database) {
        return start(home, 0, Map.of("ONSITE_DATABASE", database, "ONSITE_GROUP", "Backend 2027"));
    }

    /// A group's server at `http://onsite.test`, which only the browsers of the [Stage] resolve.
    static Onsite onPlainHttp(Path home, String database) throws IOException {
        int port;
        try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        String address = "http://onsite.test:" + port;
        Map<String, String> group = Map.of("ONSITE_DATABASE", database, "ONSITE_ADDRESS", address);
        return new Onsite(start(home, port, group).process, address);
    }

    private static Onsite start(Path home, int port, Map<String, String> variables) {
        // The launcher's class cache makes a start several times as fast.
        var builder = new ProcessBuilder("../../onsite", "serve", "--port", String.valueOf(port))
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("JDK_JAVA_OPTIONS", sharedCaches() + " -D" + ProgramRunner.LAZY + "=true");
        builder.environment().put("ONSITE_CONTENT", content().toString());
        builder.environment().put("ONSITE_HOME", home.toString());
        builder.environment().putAll(variables);
        try {
            Process process = builder.start();
            var out = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
            for (String line = out.readLine(); line != null; line = out.readLine()) {
                Matcher matcher = ADDRESS.matcher(line);
                if (matcher.find()) {
                    return new Onsite(process, matcher.group());
                }
            }
            throw new IllegalStateException("Onsite ended with " + process.waitFor() + " before it said its address");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private static String sharedCaches() {
        return option("onsite.toolchains") + " " + option("onsite.generated");
    }

    /// Passes on a system property.
    private static String option(String name) {
        return "'-D" + name + "=" + System.getProperty(name) + "'";
    }

    /// The exercises that the tests of the app use, too.
    static Path content() {
        return Path.of("../../app/target/test-classes/catalog").toAbsolutePath().normalize();
    }

    /// A card that is answered by typing.
    static String printingCard() {
        return Decks.read(content()).cards().stream()
                .filter(card -> card.kind() == Card.Kind.PRINTS)
                .findFirst()
                .orElseThrow()
                .id()
                .text();
    }

    /// The text of a packaged submission: the first in its folder whose name has this ending.
    static String submission(String problem, String verdict, String ending) {
        Path folder = content()
                .resolve("problems")
                .resolve(problem)
                .resolve("submissions")
                .resolve(verdict);
        try (var files = Files.list(folder)) {
            Path file = files.filter(f -> f.toString().endsWith(ending))
                    .filter(f -> !f.getFileName().toString().matches("(BruteForce|brute_force)\\..*"))
                    .sorted()
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException("no " + ending + " in " + folder));
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String address() {
        return address;
    }

    @Override
    public void close() {
        process.destroy();
        try {
            if (!process.waitFor(10, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
