package stage;

import com.sun.management.OperatingSystemMXBean;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.management.ManagementFactory;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Uses the JDK and the database's driver as the shop does, so that their classes end up in the
/// ahead-of-time cache. It knows nothing of the shop, whose classes differ between releases.
public final class Training {
    private Training() {}

    /// @param arguments a folder for its files
    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[0]);
        System.setProperty("org.sqlite.tmpdir", folder.toString());
        store(folder);
        serve();
        DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSxxx")
                .format(OffsetDateTime.now().minusNanos(1));
        HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
        ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getProcessCpuTime();
        URLDecoder.decode(URLEncoder.encode("a b", StandardCharsets.UTF_8), StandardCharsets.UTF_8)
                .matches("a(?!b).*");
        Stream.of(2, 1)
                .filter(n -> n > 0)
                .sorted()
                .map(String::valueOf)
                .collect(Collectors.joining(","));
        List.of(1).stream().mapToInt(n -> n).sum();
        Executors.newSingleThreadScheduledExecutor()
                .schedule(() -> 1, 1, TimeUnit.MILLISECONDS)
                .get();
        System.exit(0);
    }

    private static void store(Path folder) throws IOException, SQLException {
        try (var file =
                FileChannel.open(
                        folder.resolve("quota"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE)) {
            VarHandle longs =
                    MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder());
            ByteBuffer shared = file.map(FileChannel.MapMode.READ_WRITE, 0, 16);
            longs.compareAndSet(shared, 0, (long) longs.getVolatile(shared, 0), 1L);
        }
        try (var connection =
                        DriverManager.getConnection(
                                "jdbc:sqlite:"
                                        + folder.resolve("shop.db")
                                        + "?journal_mode=WAL&synchronous=OFF");
                var plain = connection.createStatement()) {
            plain.executeUpdate("CREATE TABLE t (n)");
            try (var statement =
                    connection.prepareStatement("INSERT INTO t VALUES (?) RETURNING n")) {
                statement.setObject(1, "one");
                statement.execute();
                var rows = statement.getResultSet();
                while (rows.next()) {
                    rows.getString(rows.getMetaData().getColumnLabel(1));
                }
            }
        }
    }

    private static void serve() throws IOException {
        var http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1);
        http.setExecutor(
                new ThreadPoolExecutor(
                        1,
                        1,
                        1,
                        TimeUnit.MINUTES,
                        new ArrayBlockingQueue<>(1),
                        Thread.ofPlatform().name("worker-", 1).factory()));
        http.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        byte[] body = exchange.getRequestBody().readAllBytes();
                        exchange.sendResponseHeaders(200, body.length);
                        exchange.getResponseBody().write(body);
                    }
                });
        http.start();
        for (int i = 0; i < 2; i++) {
            var connection =
                    (HttpURLConnection)
                            URI.create("http://127.0.0.1:" + http.getAddress().getPort() + "/")
                                    .toURL()
                                    .openConnection();
            connection.setConnectTimeout(60_000);
            connection.setReadTimeout(60_000);
            connection.setDoOutput(true);
            try (var output = connection.getOutputStream()) {
                output.write(i);
            }
            try (var input = connection.getInputStream()) {
                input.readAllBytes();
            }
        }
    }
}
