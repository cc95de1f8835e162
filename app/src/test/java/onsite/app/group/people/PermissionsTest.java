package onsite.app.group.people;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import onsite.app.ApiClient;
import onsite.app.Route;
import onsite.app.TestGroup;
import onsite.app.platform.web.Member;
import onsite.app.platform.web.Role;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tries every route of a group's server as everyone, on the [Belongings] of one member. The table
/// in `docs/group.md` is what comes out.
///
/// A dash means that the server refused, or answered as it does for something that doesn't exist.
@Tag("slow")
@Timeout(600)
class PermissionsTest {
    private static final Path MANUAL = Path.of("../docs/group.md");
    private static final HttpClient SOCKETS = HttpClient.newHttpClient();

    /// Enough for most forms to get past their checks.
    private static final String FORM =
            "text=Hello&title=Hello&company=Hello&base=100K&name=Hello&names=Hello&note=Hello"
                    + "&question=0&answer=Hello&item=0&round=1&hint=0&rating=3&minutes=5&times=0"
                    + "&to=screen&role=member&talk=1&share=no&seq=1&say=writing";

    private static final String JSON = "{\"source\": \"Hello\", \"language\": \"python\"}";

    /// In the order of the table's columns.
    private enum Who {
        OWNER,
        MEMBER,
        TEACHER,
        ADMINISTRATOR,
        GUEST,
        NOBODY
    }

    /// @param routes a pattern; a route is in the first row that it matches
    /// @param shared whether the owner has let others change it
    private record Row(String name, String routes, boolean shared) {
        Row(String name, String routes) {
            this(name, routes, false);
        }
    }

    private static final Row COMMON = new Row("Practice, and use their own journal and account", "");
    private static final Row PRIVATE = new Row("Read or change something in your journal, by its address", "");
    private static final List<Row> ROWS = List.of(
            new Row(
                    "Sign in, use an invitation or a reset link; styles and `/health`",
                    "\\w+ /(sign-in|join|reset|assets|favicon|health).*"),
            COMMON,
            PRIVATE,
            new Row("Sit in your friend's seat in a shared round", "\\w+ /r/.*", true),
            new Row(
                    "Use the interviewer's controls from the candidate's seat",
                    "POST /together/\\{id}/(begin|pause|resume|stage|show|grade)"),
            new Row("Open work that you haven't shared, at its address for teachers", "\\w+ /teaching/work/.*"),
            new Row("Manage classes, assign work, and see what members agreed to share", "\\w+ /teaching.*"),
            new Row("See the members' names, and invite members", "\\w+ /people(/invitations.*)?"),
            new Row("Change roles and emails, make reset links, and remove members", "\\w+ /people/\\{id}.*"),
            new Row(
                    "Test the language model, set its limit, and see how much members use it",
                    "\\w+ /language-model(/(test|limit|check.*))?"),
            new Row("Read `/metrics`", "GET /metrics"),
            new Row(
                    "Change the server's setup, start a system, connect an assistant, or open the local network",
                    "\\w+ (/setup/.*|/systems/\\{slug}/.*|/api/v1/(judgements|commands|pasted-problems|(briefings|tutor)/.*)|/together/\\{id}/network)|POST"
                            + " /systems/.*"));

    private record Answer(int status, String body) {
        boolean refuses() {
            return status == 401 || status == 403;
        }
    }

    private final List<String> complaints = new ArrayList<>();
    private final Map<Who, ApiClient> clients = new EnumMap<>(Who.class);
    private final Map<Who, Member> members = new EnumMap<>(Who.class);
    private final Map<Route, Map<Who, Boolean>> allowed = new LinkedHashMap<>();

    @TempDir
    private static Path home;

    private static TestGroup group;
    private static Belongings belongings;
    private String journal = "";

    @BeforeAll
    static void start() throws Exception {
        group = TestGroup.start(home);
        belongings = new Belongings(group, group.member("Olga", Role.MEMBER));
    }

    @AfterAll
    static void stop() {
        group.close();
    }

    @Test
    void everyRouteIsTriedAsEveryoneAndTheManualSaysWhatHappens() throws Exception {
        members.put(Who.OWNER, group.member("Olga", Role.MEMBER));
        members.put(Who.MEMBER, group.member("Max", Role.MEMBER));
        members.put(Who.TEACHER, group.member("Tess", Role.TEACHER));
        members.put(Who.ADMINISTRATOR, group.member("Ada", Role.ADMINISTRATOR));
        List<Route> routes = Route.all(group.server());
        routes.forEach(route -> allowed.put(route, new EnumMap<>(Who.class)));
        journal = journal();
        assertThat(journal).contains(Belongings.PRIVATE);
        for (Route route : routes) {
            tryAsOthers(route);
        }
        for (Route route : routes.stream()
                .sorted(Comparator.comparingInt(PermissionsTest::harm))
                .toList()) {
            tryAsOwner(route);
        }
        System.out.println(routes.size() + " routes were tried as " + Who.values().length + " people.");
        String table = table();
        assertThat(complaints).isEmpty();
        assertThat(Files.readString(MANUAL)).contains(table);
    }

    /// What the owner removes would be gone for the routes after it, so those come last.
    private static int harm(Route route) {
        if (route.path().endsWith("/sign-out-everywhere")) {
            return 2;
        }
        return route.path().matches(".*/(remove|restore|withdraw|delete)") ? 1 : 0;
    }

    private void tryAsOthers(Route route) throws Exception {
        Belongings.Thing thing = belongings.at(route);
        for (Who who : List.of(Who.NOBODY, Who.MEMBER, Who.TEACHER, Who.ADMINISTRATOR, Who.GUEST)) {
            Answer answer = ask(who, route, thing.address());
            boolean may = !answer.refuses();
            if (may && !thing.id().isEmpty()) {
                String unknown = thing.address().replace(thing.id(), "9".repeat(26));
                may = answer.status() != ask(who, route, unknown).status();
            }
            allowed(route).put(who, may);
            if (answer.body().contains(Belongings.PRIVATE)) {
                complaints.add(route + " shows the owner's text to " + who);
            }
            // Only while reading: later, they have things of their own under the owner's ids.
            if (route.reads()
                    && !row(route).shared()
                    && belongings.ids().stream()
                            .anyMatch(id ->
                                    !id.equals(thing.id()) && answer.body().contains(id))) {
                complaints.add(route + " shows the owner's ids to " + who);
            }
        }
        String before = journal;
        journal = journal();
        if (!row(route).shared() && !journal.equals(before)) {
            complaints.add(route + " lets others change the owner's journal");
        }
    }

    private void tryAsOwner(Route route) throws Exception {
        Belongings.Thing thing = belongings.at(route);
        Answer answer = ask(Who.OWNER, route, thing.address());
        allowed(route).put(Who.OWNER, !answer.refuses());
        if (!thing.id().isEmpty() && answer.status() == 404) {
            complaints.add(route + " doesn't even find it for the owner, so it wasn't really tried");
        }
    }

    private Map<Who, Boolean> allowed(Route route) {
        return allowed.computeIfAbsent(route, _ -> new EnumMap<>(Who.class));
    }

    private String journal() throws Exception {
        return client(Who.OWNER).get("/export.json").body().replaceFirst("\"at\" : \".*", "");
    }

    private ApiClient client(Who who) {
        Member member = members.get(who);
        if (member == null) {
            return who == Who.GUEST ? belongings.guest : group.nobody();
        }
        return clients.computeIfAbsent(who, _ -> group.signedIn(member));
    }

    private Answer ask(Who who, Route route, String address) throws Exception {
        ApiClient client = client(who);
        if (route.method().equals("WS")) {
            return connect(client, address);
        }
        boolean json = route.method().equals("PUT")
                || (route.toString().matches(".* /api/.*|.*/(run|submit)") && !address.startsWith("/design"));
        var request = client.to(address);
        if (!route.reads()) {
            request.method(route.method(), BodyPublishers.ofString(json ? JSON : FORM))
                    .header("Content-Type", json ? "application/json" : "application/x-www-form-urlencoded");
        }
        var response = client.send(request);
        if (response.statusCode() >= 500) {
            complaints.add(route + " fails for " + who);
        }
        if (address.startsWith("/account/sign-out")) {
            clients.remove(who);
        }
        return new Answer(
                response.statusCode(), response.body() + response.headers().map());
    }

    private static Answer connect(ApiClient client, String address) throws Exception {
        WebSocket.Builder builder = SOCKETS.newWebSocketBuilder();
        client.headers().forEach(builder::header);
        try {
            URI uri = URI.create(client.address().replace("http", "ws") + address);
            builder.buildAsync(uri, new WebSocket.Listener() {}).get().abort();
            return new Answer(101, "");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof WebSocketHandshakeException refused) {
                return new Answer(refused.getResponse().statusCode(), "");
            }
            throw e;
        }
    }

    private Row row(Route route) {
        return ROWS.stream()
                .filter(row -> route.toString().matches(row.routes()))
                .findFirst()
                .orElse(belongings.at(route).id().isEmpty() ? COMMON : PRIVATE);
    }

    private String table() {
        var table = new StringBuilder("""
            | | you | another member | a teacher | an administrator | your round's guest | not signed in |
            |---|---|---|---|---|---|---|
            """);
        for (Row row : ROWS) {
            Map<String, List<Route>> outcomes = new LinkedHashMap<>();
            allowed.forEach((route, people) -> {
                if (row(route).equals(row)) {
                    String cells = people.values().stream()
                            .map(may -> may ? "yes" : "–")
                            .collect(Collectors.joining(" | "));
                    outcomes.computeIfAbsent(cells, _ -> new ArrayList<>()).add(route);
                }
            });
            if (outcomes.size() != 1) {
                complaints.add("the routes of “" + row.name() + "” differ: " + outcomes);
            }
            outcomes.keySet().forEach(cells -> table.append("| %s | %s |\n".formatted(row.name(), cells)));
        }
        return table.toString();
    }
}
