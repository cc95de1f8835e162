package onsite.app;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import onsite.app.group.people.AuthToken;
import onsite.app.group.people.AuthTokenStore;
import onsite.app.group.people.MemberStore;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.store.Databases;
import onsite.app.platform.store.Store;
import onsite.app.platform.web.Member;
import onsite.app.platform.web.Role;

/// A group's server on a real PostgreSQL, with a database of its own.
public final class TestGroup implements AutoCloseable {
    private final Map<String, String> settings;
    private final Path content;
    private final Clock clock;
    private final Server server;

    private TestGroup(Path home, Path content, Map<String, String> settings, Clock clock) {
        this.content = content;
        this.settings = settings;
        this.clock = clock;
        CommandContext usual = TestContext.of(home, System.err);
        Map<String, String> environment = new HashMap<>(usual.environment());
        environment.putAll(settings);
        var context = new CommandContext(
                usual.terminal(),
                environment,
                home,
                content,
                Optional.of(TestContent.snapshotOf(content)),
                clock,
                usual.features());
        var hosting = new GroupDeployment(context, GroupSettings.of(environment).orElseThrow(), 0);
        server = Server.start(context, hosting, Optional.empty());
    }

    public static TestGroup start(Path home) {
        return start(home, Map.of(), Clock.systemUTC());
    }

    /// @param variables of the server's environment
    public static TestGroup start(Path home, Map<String, String> variables, Clock clock) {
        return start(home, TestContent.FEW, variables, clock);
    }

    public static TestGroup start(Path home, Path content, Map<String, String> variables, Clock clock) {
        Map<String, String> settings = new HashMap<>(variables);
        settings.computeIfAbsent(GroupSettings.DATABASE, _ -> Databases.newPostgreSql());
        return new TestGroup(home, content, settings, clock);
    }

    /// Another server on the same database. Close it, too.
    public TestGroup secondServer(Path home) {
        return new TestGroup(home, content, settings, clock);
    }

    public String address() {
        return server.address();
    }

    /// As a JDBC URL.
    public String database() {
        return settings.getOrDefault(GroupSettings.DATABASE, "");
    }

    /// As a JDBC URL for an account that has only the rights that the manual gives a worker.
    public String asWorker() throws IOException, SQLException {
        String manual = Files.readString(Path.of("../docs/workers.md"));
        int begin = manual.indexOf("grant select");
        try (var connection = DriverManager.getConnection(database());
                var statement = connection.createStatement()) {
            String role = "worker_" + UUID.randomUUID().toString().replace("-", "");
            statement.execute("create role " + role + " login");
            statement.execute(
                    manual.substring(begin, manual.indexOf("```", begin)).replace("onsite_worker", role));
            return database().replace("user=onsite", "user=" + role);
        }
    }

    public Store store() {
        return server.store();
    }

    public Server server() {
        return server;
    }

    /// Adds them unless somebody has this name.
    public Member member(String name, Role role) {
        return new MemberStore(store())
                .all().stream()
                        .filter(member -> member.name().equals(name))
                        .findFirst()
                        .orElseGet(() -> new MemberStore(store()).add(name, role, clock.instant()));
    }

    public ApiClient signedIn(String name) {
        return signedIn(name, Role.MEMBER);
    }

    public ApiClient signedIn(String name, Role role) {
        return signedIn(member(name, role));
    }

    public ApiClient signedIn(Member member) {
        String secret = new AuthTokenStore(store()).issue(AuthToken.Kind.BROWSER, member.person(), "", clock.instant());
        return new ApiClient(address(), Map.of("Cookie", "onsite=" + secret));
    }

    /// Somebody who isn't signed in.
    public ApiClient nobody() {
        return new ApiClient(address());
    }

    @Override
    public void close() {
        server.close();
    }
}
