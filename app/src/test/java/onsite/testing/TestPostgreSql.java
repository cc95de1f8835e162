package onsite.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/// Debian's server, in a folder and on a port of its own. It starts when the first test needs it.
///
/// The module `browser` has a link to this folder.
public final class TestPostgreSql {
    private static final String ADDRESS = start();
    private static final AtomicInteger OPENED = new AtomicInteger();

    private TestPostgreSql() {}

    /// Creates an empty database.
    ///
    /// @return its JDBC URL
    public static String newDatabase() {
        String url = ADDRESS + "/";
        String database = "t" + OPENED.incrementAndGet();
        try (var connection = DriverManager.getConnection(url + "postgres?user=onsite");
                var statement = connection.createStatement()) {
            statement.execute("create database " + database);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
        return url + database + "?user=onsite";
    }

    private static String start() {
        try (Stream<Path> versions = Files.list(Path.of("/usr/lib/postgresql"))) {
            Path programs =
                    versions.max(Comparator.naturalOrder()).orElseThrow().resolve("bin");
            Path folder = Files.createTempDirectory("onsite-postgresql");
            if (isRoot()) { // which PostgreSQL refuses
                run(false, "chown", "postgres", folder.toString());
            }
            String data = folder.resolve("data").toString();
            run(true, programs + "/initdb", "-D", data, "-U", "onsite", "-A", "trust", "-E", "UTF8", "--no-sync");
            int port;
            try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                port = free.getLocalPort();
            }
            run(
                    true,
                    programs + "/pg_ctl",
                    "-w",
                    "-D",
                    data,
                    "-l",
                    folder.resolve("log").toString(),
                    "-o",
                    "-p " + port + " -c listen_addresses=127.0.0.1 -c unix_socket_directories='' -c fsync=off",
                    "start");
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                run(true, programs + "/pg_ctl", "-D", data, "-m", "immediate", "stop");
                run(false, "rm", "-r", folder.toString());
            }));
            return "jdbc:postgresql://127.0.0.1:" + port;
        } catch (IOException e) {
            throw new UncheckedIOException("PostgreSQL isn't installed", e);
        }
    }

    private static boolean isRoot() {
        return System.getProperty("user.name").equals("root");
    }

    private static void run(boolean asServer, String... command) {
        List<String> words = new ArrayList<>();
        if (asServer && isRoot()) {
            words.addAll(List.of("runuser", "-u", "postgres", "--"));
        }
        words.addAll(List.of(command));
        try {
            Process process = new ProcessBuilder(words)
                    .directory(Path.of("/tmp").toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            if (process.waitFor() != 0) {
                throw new IllegalStateException(words + " failed");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
