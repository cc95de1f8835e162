package onsite.app.platform.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.app.ApiClient;
import onsite.app.Server;
import onsite.app.TestContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Plants odd values in every column of a database that has a row in every table, and visits every
/// page: each must show, or say that there is no such thing.
@Tag("slow")
@Timeout(300)
class DamagedRecordsTest {
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    /// What a column may hold after a careless edit. SQLite keeps any of them in any column.
    private static final List<String> ODD = List.of("9223372036854775807", "'no such thing'");

    private static final List<String> MORE_ODD = List.of(
            "-9223372036854775808",
            "-1",
            "99",
            "7000000000000", // in the year 2191
            "''",
            "'{}'",
            "x'ff00'");

    @TempDir
    private static Path home;

    private static Server server;
    private static List<String> addresses;

    @BeforeAll
    static void start() throws Exception {
        try (Store store = Store.open(database())) {
            FullJournal.fill(store, store.journal(), new Random(1));
        }
        // Otherwise, Onsite would judge the submission again when its judgement is damaged.
        try (Connection connection = connection();
                Statement statement = connection.createStatement()) {
            statement.execute("update submissions set owed = 0");
        }
        server = Server.start(TestContext.of(home, System.err), 0);
        String loop = began("/mocks", Map.of("company", "meta", "level", "senior", "seed", "7"));
        String round = began(loop + "/rounds/1", Map.of());
        String single = began("/interview/two-sum", Map.of());
        began(single + "/end", Map.of());
        post("/plan", Map.of("company", "meta", "level", "senior", "date", "2027-03-01", "hours", "2"));

        String submission = Pattern.compile("/submissions/[0-9a-z]{26}")
                .matcher(get("/submissions").body())
                .results()
                .map(MatchResult::group)
                .findFirst()
                .orElseThrow();
        addresses = List.of(
                "/",
                "/today",
                "/review",
                "/progress",
                "/applications",
                "/offers",
                "/day",
                "/problems",
                "/problems/two-sum",
                "/problems/two-sum/submissions",
                "/roadmap",
                "/approaches",
                "/submissions",
                submission,
                "/api/v1" + submission,
                "/api/v1/problems",
                "/api/v1/drafts/two-sum/java",
                "/plan",
                "/mocks",
                loop,
                round,
                single,
                "/questions",
                "/questions/url-shortener",
                "/interview/two-sum",
                "/export.json");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static Path database() {
        return home.resolve("onsite.db");
    }

    private static HttpResponse<String> get(String path) throws Exception {
        return get(server, path);
    }

    private static HttpResponse<String> get(Server server, String path) throws Exception {
        return CLIENT.send(
                HttpRequest.newBuilder(URI.create(server.address() + path))
                        .header("Accept", "text/html")
                        .build(),
                BodyHandlers.ofString());
    }

    private static HttpResponse<String> post(String path, Map<String, String> fields) throws Exception {
        return new ApiClient(server.address()).form(path, fields);
    }

    private static String began(String path, Map<String, String> fields) throws Exception {
        return post(path, fields).headers().firstValue("Location").orElseThrow().replace(server.address(), "");
    }

    private static Connection connection() throws SQLException {
        return DriverManager.getConnection("jdbc:sqlite:" + database() + "?busy_timeout=20000&foreign_keys=off");
    }

    /// The columns of all tables that an export is made of, by their place in their table. Those of
    /// one place are damaged together: tables don't hide each other's mistakes, columns of one
    /// table would.
    static Stream<Map<String, String>> columns() throws Exception {
        Map<Integer, Map<String, String>> byPlace = new TreeMap<>();
        try (Connection connection = connection();
                ResultSet found = connection.getMetaData().getColumns(null, null, "%", null)) {
            while (found.next()) {
                String table = found.getString("TABLE_NAME");
                String column = found.getString("COLUMN_NAME");
                if (!table.startsWith("flyway") && !table.startsWith("sqlite") && !column.equals("n")) {
                    byPlace.computeIfAbsent(found.getInt("ORDINAL_POSITION"), place -> new TreeMap<>())
                            .put(table, column);
                }
            }
        }
        assertThat(byPlace).hasSizeGreaterThan(5);
        return byPlace.values().stream();
    }

    @ParameterizedTest
    @MethodSource("columns")
    void everyPageShowsWhateverAColumnHolds(Map<String, String> columns) throws Exception {
        visitAfterEach(columns, ODD);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("columns")
    void everyPageShowsWhateverElseAColumnHolds(Map<String, String> columns) throws Exception {
        visitAfterEach(columns, MORE_ODD);
    }

    private static void visitAfterEach(Map<String, String> columns, List<String> values) throws Exception {
        for (String odd : values) {
            Map<String, String> damage = new TreeMap<>();
            columns.forEach(
                    (table, column) -> damage.put(table, "update or ignore " + table + " set " + column + " = " + odd));
            visitAfter(columns, damage);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"number\":1|\"number\":99",
                "\"number\":1|\"number\":-2147483648",
                "\"minutes\":|\"minutes\":-9223372036854775808,\"x\":",
                "\"item\":0|\"item\":99",
                "\"type\":|\"type\":7,\"x\":",
                "\"rounds\":|\"x\":",
                "\"session\":|\"session\":\"nobody\",\"x\":"
            })
    void everyPageShowsWhateverASessionHolds(String replaced) throws Exception {
        String[] both = replaced.split("\\|");
        String damage = "update entries set body = replace(body, '" + both[0] + "', '" + both[1] + "')";
        visitAfter(Map.of("entries", "body"), Map.of("entries", damage));
    }

    /// A server that reads everything for the first time when a clock was wrong.
    @ParameterizedTest
    @ValueSource(longs = {0, 7_258_118_399_999L})
    void aClockThatWasWrongStopsNoPage(long millis, @TempDir Path other) throws Exception {
        // What the judge prepared once serves both.
        Files.createSymbolicLink(other.resolve("cache"), home.resolve("cache"));
        Path file = other.resolve("onsite.db");
        try (Connection connection = connection();
                Statement statement = connection.createStatement()) {
            statement.execute("vacuum into '" + file + "'");
        }
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = connection.createStatement()) {
            for (String table : List.of("submissions", "judgements", "entries")) {
                statement.execute("update " + table + " set at = " + millis);
            }
            statement.execute("update entries set body = json_set(body, '$.at', "
                    + millis
                    + ") where kind in ('done', 'target')");
            statement.execute(
                    "update entries set body = json_set(body, '$.date', '2199-12-31')" + " where kind = 'target'");
        }
        var context = TestContext.of(other, System.err);
        try (Server late = Server.start(context, 0)) {
            visit(late, "the time " + millis);
        }
    }

    private static void visit(Server server, String damage) throws Exception {
        for (String address : addresses) {
            var answer = get(server, address);
            assertThat(answer.statusCode()).as(address + " after " + damage).isIn(200, 302, 303, 404);
        }
    }

    /// Damages columns by their table, visits every page, and puts everything back.
    private static void visitAfter(Map<String, String> columns, Map<String, String> damage) throws Exception {
        Map<String, Map<Long, Object>> before = new TreeMap<>();
        try (Connection connection = connection();
                Statement statement = connection.createStatement()) {
            statement.execute("pragma ignore_check_constraints = on");
            for (String table : columns.keySet()) {
                Map<Long, Object> rows = new LinkedHashMap<>();
                before.put(table, rows);
                try (ResultSet found =
                        statement.executeQuery("select rowid, " + columns.get(table) + " from " + table)) {
                    while (found.next()) {
                        rows.put(found.getLong(1), found.getObject(2));
                    }
                }
                statement.execute(damage.getOrDefault(table, ""));
            }
        }
        try {
            visit(server, damage.toString());
        } finally {
            try (Connection connection = connection()) {
                for (var table : before.entrySet()) {
                    restore(connection, table.getKey(), columns.getOrDefault(table.getKey(), ""), table.getValue());
                }
            }
        }
    }

    private static void restore(Connection connection, String table, String column, Map<Long, Object> rows)
            throws SQLException {
        try (var restore =
                connection.prepareStatement("update or replace " + table + " set " + column + " = ? where rowid = ?")) {
            for (var row : rows.entrySet()) {
                restore.setObject(1, row.getValue());
                restore.setLong(2, row.getKey());
                restore.execute();
            }
        }
    }
}
