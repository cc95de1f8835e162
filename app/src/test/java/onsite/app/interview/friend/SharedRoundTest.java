package onsite.app.interview.friend;

import static onsite.app.ApiClient.assertProblem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpResponse;
import java.net.http.WebSocketHandshakeException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.app.ApiClient;
import onsite.app.RecordedCandidate;
import onsite.app.Server;
import onsite.app.TestContext;
import onsite.app.TestGroup;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.drawing.DesignCanvas;
import onsite.app.platform.html.Markdown;
import onsite.app.platform.web.RequestBody;
import onsite.exercise.InterviewerNotes;
import onsite.exercise.Slug;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.select.Elements;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Rounds with a friend: who gets in, and what each side may see.
@Tag("slow")
@Timeout(240)
class SharedRoundTest {
    private static final RecordedCandidate.MovedClock CLOCK = new RecordedCandidate.MovedClock();
    private static final String TIMER = "[role=timer]";
    private static final String GRADES = "[name=grade], #bar";
    private static final String NOTE = "Needed a nudge";

    @TempDir
    private static Path home;

    private static CommandContext context;
    private static Server server;

    @BeforeAll
    static void start() {
        CommandContext usual = TestContext.of(home, System.err);
        Map<String, String> environment = new HashMap<>(usual.environment());
        environment.put(LocalNetworkSharing.VARIABLE, "127.0.0.1");
        context = new CommandContext(
                usual.terminal(), environment, home, usual.content(), usual.snapshot(), CLOCK, usual.features());
        server = Server.start(context, 0);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static Seat host(String... fields) throws Exception {
        return Seat.host(new ApiClient(server), fields);
    }

    private static Elements select(Seat seat, String selector) throws Exception {
        return Jsoup.parse(seat.page()).select(selector);
    }

    private static void assertShutOut(Seat seat, int status) throws Exception {
        assertThat(seat.post("/end").statusCode()).isEqualTo(status);
        assertThat(seat.post("/picture").statusCode()).isEqualTo(status);
        assertThatThrownBy(seat::connect).hasCauseInstanceOf(WebSocketHandshakeException.class);
    }

    private static void grade(Seat interviewer, String grade, String... more) throws Exception {
        List<String> fields = new ArrayList<>(List.of(more));
        fields.addAll(List.of("grade", grade));
        interviewer.does("/grade", fields.toArray(String[]::new));
    }

    @Test
    void openingALinkChangesNothingAndStartSeatsTheFirst() throws Exception {
        Seat host = host("problem", "two-sum");
        Seat preview = host.stranger(server.address());
        assertThat(preview.get().headers().firstValue("Set-Cookie")).isEmpty();
        assertThat(preview.page()).contains("Interview Ines").doesNotContain("Two Sum");
        assertShutOut(preview, 403);
        assertThat(preview.post("", "name", " \t").statusCode()).isEqualTo(422);

        // The answer to the first press may get lost.
        String secret = "s".repeat(26);
        preview.does("", "name", "<b>Jonas", "secret", secret);
        assertThat(preview.post("", "name", "Jonas", "secret", secret)
                        .headers()
                        .map()
                        .toString())
                .contains("onsite-seat=" + secret, "Path=" + preview.path(), "HttpOnly");

        assertThat(host.page()).contains("Interview with &lt;b&gt;Jonas");
        assertThat(preview.post("", "name", "Late").statusCode()).isEqualTo(403);
        assertThat(preview.get().body()).contains("This seat is taken");
        assertShutOut(preview, 403);
        Seat elsewhere = host().friend(server.address());
        assertShutOut(new Seat(elsewhere.api(), preview.path()), 403);
    }

    @Test
    void onlyOurOwnPagesOpenAWebSocket() throws Exception {
        Seat host = host("problem", "two-sum");
        for (String origin : List.of("https://evil.example", "null")) {
            var elsewhere = new Seat(new ApiClient(server.address(), Map.of("Origin", origin)), host.path());
            assertThatThrownBy(elsewhere::connect)
                    .cause()
                    .isInstanceOfSatisfying(
                            WebSocketHandshakeException.class,
                            refusal -> assertThat(refusal.getResponse().statusCode())
                                    .isEqualTo(403));
        }
        try (var line =
                new Seat(new ApiClient(server.address(), Map.of("Origin", server.address())), host.path()).connect()) {
            assertThat(line.await("presence")).isNotNull();
        }
    }

    @Test
    void aHugeMessageClosesTheWebSocket() throws Exception {
        Seat host = host("problem", "two-sum");
        try (var line = host.connect()) {
            try {
                line.send("x".repeat(RequestBody.BYTES_MAX + 1)).await("closed");
            } catch (CompletionException e) {
                // A client that's still writing may find the connection closed before it reads why.
                assertThat(e).hasCauseInstanceOf(IOException.class);
            }
        }
        assertThat(host.get().statusCode()).isEqualTo(200);
    }

    @Test
    void aLinkWorksForADayAndItsDebriefFor30More() throws Exception {
        Seat unused = host().stranger(server.address());
        Seat host = host();
        Seat friend = host.friend(server.address());
        friend.does("/begin");

        CLOCK.pass(Duration.ofHours(23));
        assertThat(unused.page()).contains("Start");
        CLOCK.pass(Duration.ofHours(2));
        assertThat(unused.get().body()).contains("This link has expired");
        assertThat(unused.post("", "name", "Late").statusCode()).isEqualTo(410);

        CLOCK.pass(Duration.ofDays(29));
        assertProblem(friend.post("/run", "language", "go"), 409, "over two days old");
        friend.does("/end");
        assertThat(friend.page()).contains("How did Ines do?");
        CLOCK.pass(Duration.ofDays(1));
        assertShutOut(friend, 410);

        var _ = host(); // deletes the old links
        String round = host.path().replace("/together/", "/interview/session/");
        assertThat(select(new Seat(host.api(), round), "#result").text()).startsWith("You didn't submit any code.");
    }

    @Test
    void withdrawingEndsTheRoundAndCutsTheFriendOff() throws Exception {
        Seat host = host();
        Seat friend = host.friend(server.address());
        friend.does("/begin");
        try (Seat.Line line = friend.connect()) {
            line.await("alive");
            host.does("/withdraw");
            assertThat(line.await("refused").path("why").asText()).contains("for a new link");
        }
        assertThat(friend.get().body()).contains("This link was withdrawn");
        assertShutOut(friend, 410);
        assertThat(host.page()).contains("Jonas can no longer open it");
    }

    @Test
    void theCandidateOnlySeesWhatTheInterviewerShows() throws Exception {
        for (String role : List.of("candidate", "interviewer")) {
            Seat host = host("problem", "two-sum", "role", role);
            Seat friend = host.friend(server.address());
            boolean hostAsks = role.equals("interviewer");
            keepSecrets(hostAsks ? friend : host, hostAsks ? host : friend);
        }
    }

    private static void keepSecrets(Seat candidate, Seat interviewer) throws Exception {
        var content = context.loadContent();
        InterviewerNotes script =
                content.catalog().problem(new Slug("two-sum")).orElseThrow().interview();
        List<String> secrets = new ArrayList<>();
        Stream.of(
                        script.hints().stream(),
                        script.clarifications().stream().map(InterviewerNotes.Question::answer),
                        script.followUps().stream().map(InterviewerNotes.Question::question),
                        script.followUps().stream().map(InterviewerNotes.Question::answer))
                .flatMap(texts -> texts)
                .forEach(text -> secrets.add(Markdown.render(text).text()));

        assertThat(candidate.page()).doesNotContain("Two Sum");
        for (String action : List.of("/begin", "/pause", "/resume", "/stage", "/show", "/grade")) {
            assertProblem(candidate.post(action), 403, "Only the interviewer");
        }
        interviewer.does("/begin");
        assertThat(interviewer.page()).contains(secrets);
        assertThat(select(interviewer, TIMER)).isNotEmpty();
        assertThat(select(interviewer, GRADES)).isNotEmpty();
        try (Seat.Line asking = interviewer.connect();
                Seat.Line answering = candidate.connect()) {
            answering.send("{'text': 'go', 'since': 0}").await("edits");
            asking.write("notes", NOTE);
            asking.send("{'text': 'notes', 'n': 1, 'anchor': 0, 'head': 2}");
            asking.write("go", "shared");
            assertThat(answering.await("edits").toString()).contains("shared");
            answering.send("{'text': 'notes', 'since': 0}").await("refused");
            assertThat(answering.heard.toString()).doesNotContain(NOTE, "notes");
        }
        assertThat(candidate.page()).contains("Two Sum").doesNotContain(secrets);
        assertThat(select(candidate, TIMER + ", " + GRADES)).isEmpty();

        interviewer.does("/show", "what", "hint", "index", "0");
        interviewer.does("/show", "what", "follow-up", "index", "0");
        List<String> shown = Stream.of(
                        script.hints().getFirst(), script.followUps().getFirst().question())
                .map(text -> Markdown.render(text).text())
                .toList();
        secrets.removeAll(shown);
        assertThat(candidate.page()).contains(shown).doesNotContain(secrets);
        assertThat(select(candidate, TIMER + ", " + GRADES)).isEmpty();

        CLOCK.pass(Duration.ofMinutes(20));
        candidate.does("/end");
        grade(interviewer, "no", "remark", "Think aloud");
        assertThat(candidate.page()).contains("Think aloud").doesNotContain(NOTE);
        assertThat(select(candidate, "#outcome").text()).isEqualTo("No.");
        assertThat(select(candidate, GRADES)).isEmpty();
        grade(interviewer, "strong-yes", "share", "yes");
        assertThat(candidate.page()).contains(NOTE, "Think aloud");
        assertThat(select(candidate, "#outcome").text())
                .as("the first grade is final")
                .isEqualTo("No.");
    }

    @Test
    void aFriendsYesNeedsCodeThatPassed() throws Exception {
        Seat host = host("problem", "two-sum");
        Seat friend = host.friend(server.address());
        friend.does("/begin");
        CLOCK.pass(Duration.ofMinutes(20));
        friend.does("/end");

        grade(friend, "strong-yes");

        assertThat(select(host, "#outcome").text()).isEqualTo("No.");
        assertThat(select(host, "#why").text()).isNotEmpty();
    }

    @Test
    void nonsenseIsRefusedAndChangesNothing() throws Exception {
        Seat host = host("problem", "two-sum");
        host.friend(server.address()).does("/begin");
        try (Seat.Line line = host.connect()) {
            line.write("go", "abc");
            line.send("{'text': 'go', 'since': 0}").await("refused");
        }
        for (String nonsense : List.of(
                "nonsense",
                "{'text': 'drawing', 'since': 0}",
                "{'text': 'go', 'since': -1}",
                "{'text': 'go', 'n': 2, 'anchor': 'a', 'head': 0}",
                "{'text': 'go', 'n': 2, 'changes': [3]}",
                "{'text': 'go', 'n': 9, 'id': 'e', 'changes': [3, [0, 'x']]}",
                "{'text': 'go', 'n': 2, 'id': 'e', 'changes': [9, [0, 'x']]}")) {
            try (Seat.Line line = host.connect()) {
                assertThat(line.send(nonsense).await("refused").path("why").asText())
                        .endsWith(".");
            }
        }
        host.does("/language", "language", "go");
        host.does("/end");
        assertThat(select(host, "#work pre").getFirst().wholeText()).isEqualTo("abc");
    }

    @Test
    void clicksDrawAndKeepTheComments() throws Exception {
        Seat host = host("type", "design");
        Seat friend = host.friend(server.address());
        friend.does("/begin");
        assertThat(friend.page()).contains("When the design is done");
        String text;
        try (Seat.Line line = host.connect()) {
            var first = line.send("{'text': 'drawing', 'since': 0}").await("edits");
            text = TextChangeSet.of(first.at("/edits/0/changes")).apply("");
        }
        text = host.post("/draw", "text", text, "part", "load-balancer").body();
        text = friend.post("/draw", "text", text, "part", "cache", "from", "balancer")
                .body();

        assertThat(text).startsWith("# Requirements").contains("\n  cache:\n");
        Document picture = Jsoup.parse(host.post("/picture", "text", text).body());
        assertThat(picture.select("[data-component] text").eachText()).contains("Balancer", "Cache");
        Document broken =
                Jsoup.parse(host.post("/picture", "text", text + "]: [").body());
        assertThat(broken.select("[data-broken]")).isNotEmpty();
        String tangle = "components: {a: {calls: [" + "b, ".repeat(300) + "b]}, b: {}}";
        assertThat(host.post("/picture", "text", tangle).body()).contains("up to 300 parts and arrows");
        assertThat(DesignCanvas.of(tangle, "", Map.of()).lines())
                .as("in the simulator")
                .isEmpty();
        assertProblem(host.post("/run", "language", "go"), 422, "coding round");
    }

    @Test
    void theLocalNetworkGetsOneRoundAndOnlyWhileItIsSwitchedOn() throws Exception {
        Seat host = host();
        Seat other = host();
        assertThat(host.page()).contains("encrypted", server.address() + "/r/");
        assertProblem(host.post("/network", "address", "127.0.0.2"), 422, "that address");

        String door = open(host);
        assertThat(door).isNotEqualTo(server.address());
        Seat friend = host.friend(door);
        friend.does("/begin");
        try (Seat.Line line = friend.connect()) {
            line.write("go", "through the network");
        }
        Matcher style = Pattern.compile("/assets/[^\"]+css").matcher(friend.page());
        assertThat(style.find()).isTrue();
        assertThat(friend.api().get(style.group()).statusCode()).isEqualTo(200);
        for (String path : List.of(
                "/",
                "/today",
                "/api/problems",
                "/metrics",
                "/together",
                host.path(),
                other.stranger(door).path())) {
            assertThat(friend.api().get(path).statusCode()).as(path).isEqualTo(404);
        }
        assertThat(friend.post("/network", "address", "127.0.0.1").statusCode()).isEqualTo(404);

        friend.does("/end");
        CLOCK.pass(Duration.ofMinutes(59));
        assertThat(friend.page()).contains("How did Ines do?");
        CLOCK.pass(Duration.ofMinutes(2));
        assertThat(host.page()).contains("closed to your network");
        assertClosed(door);

        for (String way : List.of("/network", "/withdraw")) {
            door = open(other);
            other.does(way);
            assertClosed(door);
        }
    }

    /// @return the address that the page now tells the host to send
    private static String open(Seat host) throws Exception {
        host.does("/network", "address", "127.0.0.1");
        Matcher link = Pattern.compile("(http://[\\d.:]+)/r/").matcher(host.page());
        assertThat(link.find()).isTrue();
        return link.group(1);
    }

    private static void assertClosed(String door) {
        int port = URI.create(door).getPort();
        assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), port).close())
                .isInstanceOf(ConnectException.class);
    }

    @Test
    void twoServersServeOneRoundAndOneTakesOver(@TempDir Path homes) throws Exception {
        try (TestGroup first = TestGroup.start(homes.resolve("first"))) {
            Seat host = Seat.host(first.signedIn("Ines"), "problem", "two-sum", "role", "interviewer");
            assertShutOut(new Seat(first.signedIn("Mara"), host.path()), 404);
            assertShutOut(new Seat(first.nobody(), host.path()), 401);
            assertProblem(host.post("/network", "address", "127.0.0.1"), 403, "own computer");
            Seat friend;
            try (TestGroup second = first.secondServer(homes.resolve("second"))) {
                friend = host.friend(second.address());
                host.does("/begin");
                try (Seat.Line here = host.connect();
                        Seat.Line there = friend.connect()) {
                    here.await("presence", it -> it.path("there").asBoolean());
                    here.send("{'text': 'python', 'since': 0}").await("edits");
                    there.write("python", ApiClient.SOLUTION);
                    assertThat(here.await("edits").toString()).contains("seen[n] = i");
                    there.send("{'text': 'python', 'n': 2, 'anchor': 3, 'head': 7}");
                    assertThat(here.await("cursor").path("head").asInt()).isEqualTo(7);
                }
            }
            friend = friend.at(first.address());
            try (Seat.Line line = host.connect()) {
                friend.does("/run", "language", "python", "scope", "all");
                while (!host.page().contains("Accepted")) {
                    line.await("alive");
                    line.send("");
                }
            }
            assertThat(friend.page()).contains("Accepted");
            friend.does("/end");
            HttpResponse<String> graded = host.post("/grade", "grade", "yes");
            while (graded.body().contains("The judge is still working")) { // it measures the complexity last
                graded = host.post("/grade", "grade", "yes");
            }
            assertThat(select(friend, "#outcome").text()).isEqualTo("Yes.");
            assertThat(host.api().get("/mocks").body()).doesNotContain("/interview/session/");
            assertThat(host.api().get("/api/submissions").body()).doesNotContain("two-sum");
        }
    }

    @Test
    void aBrowserThatStopsReadingIsCutOff() throws Exception {
        Seat host = host("problem", "two-sum");
        Seat friend = host.friend(server.address());
        friend.does("/begin");
        List<String> texts = List.of("java", "python", "go");
        try (Seat.Line typing = host.connect();
                Seat.Line stuck = friend.connect()) {
            for (String text : texts) {
                stuck.send("{'text': '" + text + "', 'since': 0}").await("edits");
            }
            stuck.reads = false;
            for (String text : texts) {
                var first = typing.send("{'text': '" + text + "', 'since': 0}").await("edits");
                int length = TextChangeSet.of(first.at("/edits/0/changes")).after();
                for (int n = 1; n <= 80 && host.page().contains("Jonas is here"); n++) {
                    typing.send("{'text': '%s', 'n': %d, 'id': 'e', 'changes': [[%d, '%s']]}"
                                    .formatted(text, n, length, "x".repeat(TextChangeSet.LENGTH_MAX)))
                            .await("edits");
                    length = TextChangeSet.LENGTH_MAX;
                    stuck.sayStillThere();
                }
            }
            assertThat(host.page()).doesNotContain("Jonas is here");
        }
    }
}
