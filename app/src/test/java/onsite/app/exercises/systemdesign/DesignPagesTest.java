package onsite.app.exercises.systemdesign;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.app.ApiClient;
import onsite.app.OldRows;
import onsite.app.PastedReadings;
import onsite.app.RecordedVersion;
import onsite.app.Server;
import onsite.app.TestContext;
import onsite.app.interview.feedback.ScriptedReader;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.exercise.ExerciseId;
import onsite.exercise.interview.RoundType;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// System design interviews and the simulator, through their forms.
@Tag("slow")
class DesignPagesTest {
    private static final String SOUND = """
            components:
              web: {kind: service, machines: 2, calls: [links]}
              links: {kind: database, machines: 2}
            """;

    @TempDir
    private static Path home;

    private static Server server;
    private static ApiClient api;

    @BeforeAll
    static void start() throws Exception {
        var context = TestContext.of(home, System.out);
        server = Server.start(context, 0);
        api = new ApiClient(server);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static String post(String path, Map<String, String> fields) throws Exception {
        HttpResponse<String> response = api.form(path, fields);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(303);
        return response.headers().firstValue("Location").orElseThrow();
    }

    private static String talk(String room, String action, Map<String, String> fields) throws Exception {
        HttpResponse<String> response = api.talk(room, action, fields);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(303);
        return room;
    }

    private static String page(String address) throws Exception {
        return RecordedVersion.readable(api.get(address).body());
    }

    private static String select(String address, String selector) throws Exception {
        return Jsoup.parse(api.get(address).body()).select(selector).text();
    }

    private static String begin() throws Exception {
        String room = post("/design/url-shortener", Map.of("level", "junior"));
        post(room + "/go", Map.of("step", "estimate"));
        return room;
    }

    private static double links(String room) throws Exception {
        Matcher links = Pattern.compile("([\\d,]+) new links a day").matcher(page(room));
        assertThat(links.find()).isTrue();
        return Double.parseDouble(links.group(1).replace(",", ""));
    }

    /// The key of the subject that a debrief links to.
    private static String subject(String room) throws Exception {
        Matcher link =
                Pattern.compile("/read/(round/\\w+)").matcher(api.get(room).body());
        assertThat(link.find()).isTrue();
        return link.group(1);
    }

    @Test
    void anOlderInterviewKeepsItsPointsAndVote(@TempDir Path oldHome) throws Exception {
        Instant then = Instant.now();
        String id = SubmissionId.next(then, new Random(1)).text();
        String round = SubmissionId.next(then, new Random(2)).text();
        String room = "/design/news-feed/" + id;
        var context = TestContext.of(oldHome, System.out);
        try (Store store = Store.open(context.home().database())) {
            var old = new OldRows(store.journal())
                    .addEvent(round, "round", """
        {'type':'design','name':'System design','minutes':45,
         'items':[{'type':'design','exercise':'design:news-feed','minutes':45}]}""", then)
                    .addEvent(round, "opened", "{'item':0,'address':'%s'}".formatted(room), then)
                    .addEvent(round, "scored", "{'item':0,'points':3,'headline':'Nobody could follow.'}", then);
            Stream.of(
                            Map.of("do", "begin", "design", "news-feed", "round", round),
                            Map.of("do", "say", "text", "asdf asdf"),
                            Map.of("do", "end", "points", "3"),
                            Map.of("do", "guess", "guess", "no"))
                    .forEach(fields -> old.addFields("design-interview", id, fields, then));
            old.convert(context.migrations());
        }

        try (Server converted = Server.start(context, 0)) {
            var client = new ApiClient(converted);
            assertThat(RecordedVersion.readable(client.get(room).body()))
                    .contains("Nobody could follow.", "Not enough to tell", "asdf asdf")
                    .doesNotContain("Get feedback", "Practice: how");
            assertThat(RecordedVersion.readable(client.get("/design/news-feed").body()))
                    .contains("3 of 20");
        }
    }

    @Test
    void eachInterviewHasItsOwnNumbersAndKeepsThem() throws Exception {
        String first = begin();
        double before = links(first);
        double ratio = links(begin()) / before;
        assertThat(Math.max(ratio, 1 / ratio)).isGreaterThan(2.99);
        assertThat(links(first)).isEqualTo(before);
    }

    @Test
    void whatWasMeasuredIsTheEvidenceOfAMockRoundAndARepairIsNot() throws Exception {
        String room = begin();
        post(room + "/estimate", Map.of("id", "requests", "text", links(room) + " * 101 / 86400 * 2"));
        post(room + "/estimate", Map.of("id", "codes", "text", links(room) + " * 365 * 5"));
        post(room + "/draw", Map.of("text", SOUND));
        assertThat(page(room)).contains("$2,150").doesNotContain("Not yet:");
        post(room + "/go", Map.of("step", "deep-dive"));
        assertThat(page(room)).contains("Run it").doesNotContain("Question 1 of 6");
        post(room + "/run", Map.of("errors", "0", "latency", "25"));
        talk(room, "/ask", Map.of("text", "The other machine takes over."));
        post(room + "/note", Map.of("api", "DELETE /everything"));
        post(room + "/note", Map.of("data", "One Excel sheet"));
        post(room + "/end", Map.of());
        assertThat(select(room, "#standing")).isEqualTo("It has no grade until somebody reads it.");
        assertThat(page(room)).contains("× 500 B × 1,825 =").doesNotContain("of 20", "Fix my design");
        assertThat(page("/design/url-shortener")).doesNotContain("of 20");
        String facts = select(room, "#facts");

        assertThat(post(room + "/choose", Map.of("id", "shard", "text", "I'm not sure")))
                .endsWith("#practice");
        assertThat(page(room)).contains("You chose “I'm not sure.”");
        assertThat(select(room, "#facts")).isEqualTo(facts).contains("Peak load");

        var readings = new PastedReadings(api);
        String subject = subject(room);
        assertThat(readings.request(subject))
                .contains(
                        "DELETE /everything", "One Excel sheet", "The other machine takes over.", "for a junior role");
        readings.read(subject, ScriptedReader.grading("no"));
        assertThat(select(room, "#outcome")).isEqualTo("No.");
        String debriefs = select("/mocks", "#debriefs");

        String repair = post(room + "/fix", Map.of("dive", "hot-link"));
        post(repair + "/end", Map.of());
        assertThat(page(repair)).contains("A repair gets no grade.", "Your design handled the peak load");
        assertThat(select("/mocks", "#debriefs")).isNotEmpty().isEqualTo(debriefs);
        assertThat(select(room, "#outcome")).isEqualTo("No.");
    }

    @Test
    void aGuessedLoadIsReportedAndTheDesignIsStillMeasured() throws Exception {
        String room = begin();
        long guess = Math.round(links(room) * 101 / 86_400 * 2 * 0.67);
        post(room + "/estimate", Map.of("id", "requests", "text", guess + " * 1"));
        post(room + "/go", Map.of("step", "design"));
        assertThat(page(room)).contains("Done designing");
        post(room + "/draw", Map.of("text", SOUND));
        post(room + "/end", Map.of());
        assertThat(page(room))
                .contains("Requests at peak: your sheet has", "Your design keeps working if any one machine goes down.")
                .doesNotContain("Only your estimates count");
    }

    @Test
    void aDesignWithAMistakeStaysOnTheBoard() throws Exception {
        String room = begin();
        post(room + "/estimate", Map.of("id", "requests", "text", links(room) + " * 101 / 86400 * 2"));
        post(room + "/estimate", Map.of("id", "codes", "text", links(room) + " * 365 * 5"));
        post(room + "/draw", Map.of("text", SOUND.replace("[links]", "[linsk]")));
        post(room + "/go", Map.of("step", "deep-dive"));
        assertThat(page(room)).contains("Line 2:", "linsk", "Done designing");
    }

    @Test
    void theSimulatorKeepsWhatWasTypedAndNamesItsMistake() throws Exception {
        String page = api.form("/simulator", Map.of("do", "run", "text", "load: {rate: 1000}\nentry: web\n" + SOUND))
                .body();
        assertThat(RecordedVersion.readable(page)).contains("Line 1: '1000' has no unit", "calls: [links]");
    }

    @Test
    void everyExampleFitsOnTheSimulatorsPage() throws Exception {
        var examples = Pattern.compile("/simulator\\?example=[a-z-]+")
                .matcher(api.get("/simulator").body())
                .results()
                .toList();
        assertThat(examples).isNotEmpty();
        for (var example : examples) {
            Document page = Jsoup.parse(api.get(example.group()).body());
            assertThat(page.select("svg.canvas")).as(example.group()).isNotEmpty();
            assertThat(page.select(".complaint")).as(example.group()).isEmpty();
        }
    }

    @Test
    void theClockShowsTheMinutesThatTheRoundListed() throws Exception {
        SessionId round = SessionId.next(new Random(2));
        RoundPlan plan = RoundPlan.single(RoundType.DESIGN, ExerciseId.of("design:url-shortener"), 60);
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            new MockEventLog(store.journal()).append(round, plan, Instant.now());
        }

        String room = post("/design/url-shortener?round=" + round.text(), Map.of());

        assertThat(Jsoup.parse(api.get(room).body()).select("[role=timer]").attr("data-most"))
                .isEqualTo("3600");
    }

    private static String say(String room, String text) throws Exception {
        return say(room, Map.of("text", text));
    }

    /// The conversation from the candidate's message on.
    private static String say(String room, Map<String, String> fields) throws Exception {
        Document page = Jsoup.parse(api.get(talk(room, "/ask", fields)).body());
        Element said = page.select("#talk-log > [id^=said-]").getLast();
        return said.text() + " " + said.nextElementSiblings().text();
    }

    private static String drawn(String drawing) throws Exception {
        String room = begin();
        post(room + "/estimate", Map.of("id", "requests", "text", links(room) + " * 101 / 86400 * 2"));
        post(room + "/estimate", Map.of("id", "codes", "text", links(room) + " * 365 * 5"));
        return post(room + "/draw", Map.of("text", drawing));
    }

    @Test
    void anAppsWordsAreEscapedAndOnlyTheLatestMessageCanBeCorrected() throws Exception {
        String room = post("/design/url-shortener", Map.of());
        say(room, "Do lynx perspire?");
        say(room, Map.of("text", "Do links expire?", "correct", "1"));
        assertThat(page(room)).contains("Do links expire?").doesNotContain("lynx");
        say(room, Map.of("text", "I'd use Postgres.", "turn", "Why <b>that</b> one?"));
        assertThat(api.get(room).body()).contains("Interviewer (AI: your assistant)", "Why &lt;b&gt;that");
        assertThat(api.talk(room, "/ask", Map.of("text", "Hi", "correct", "1")).statusCode())
                .isEqualTo(409);
    }

    @Test
    void theDebriefQuotesEachHelpAndAThirdHintRulesOutAYes() throws Exception {
        String room = begin();
        double links = links(room);
        post(room + "/estimate", Map.of("id", "requests", "text", links + " * 101 / 86400 * 2"));
        post(room + "/estimate", Map.of("id", "codes", "text", links + " * 365 * 5"));
        post(room + "/estimate", Map.of("id", "storage", "text", links + " * 500 B * 365 * 5"));
        talk(room, "/hint", Map.of());
        post(room + "/go", Map.of("step", "design"));
        talk(room, "/hint", Map.of());
        post(room + "/draw", Map.of("text", "components: {web: {kind: service}}"));
        talk(room, "/hint", Map.of());
        post(room + "/draw", Map.of("text", SOUND));
        post(room + "/go", Map.of("step", "deep-dive"));
        for (int dive = 0; dive < 4; dive++) {
            if (page(room).contains("Enter what you expect")) {
                post(room + "/run", Map.of("errors", "0", "latency", "25"));
            }
            if (dive == 0) {
                talk(room, "/hint", Map.of());
            }
            say(room, Map.of("text", "The other machine takes over."));
            post(room + "/next", Map.of());
        }
        post(room + "/note", Map.of("api", "POST /links", "data", "links, by code"));
        post(room + "/end", Map.of());
        new PastedReadings(api).read(subject(room), ScriptedReader.grading("yes"));

        assertThat(page(room))
                .contains(
                        "Nudge, free Start with the requests in one day.",
                        "Nudge, counted as a hint Take the most common request",
                        "Hint For every click, a service has to wait",
                        "Nudge, counted as a hint Follow one request",
                        "Hints 3");
        assertThat(select(room, "#outcome")).isEqualTo("No.");
        assertThat(select(room, "#capped")).contains("You took 3 hints.");
    }

    @Test
    void strongAnswersOpenOnceTheWordsAreFinal() throws Exception {
        String room = drawn(SOUND);
        post(room + "/note", Map.of("api", "REST", "data", "some tables"));
        String[] answers = {"next to strong ones", "block of numbers", "A design that holds up", "Practice: how"};
        assertThat(page(room)).doesNotContain(answers);

        String round = Jsoup.parse(api.get(room).body()).expectFirst("#talk").attr("data-round");
        post(room + "/end", Map.of());
        assertThat(page(room)).contains(answers);

        api.form(room + "/note", Map.of("api", "Copied from the debrief"));
        api.form(round + "/ask", Map.of("item", "0", "text", "Copied from the debrief"));
        assertThat(new PastedReadings(api).request(subject(room)))
                .contains("some tables")
                .doesNotContain("Copied from");
    }

    @Test
    void theInterviewerNamesTheDeadCacheAndAsksWhatMustNeverHappen() throws Exception {
        String room = drawn(SOUND.replace("[links]", "[hot]") + "  hot: {kind: cache, machines: 2, misses: [links]}");
        assertThat(page(post(room + "/edit", Map.of("at", "hot", "name", "Link cache"))))
                .contains("Link cache");
        post(room + "/go", Map.of("step", "deep-dive"));
        assertThat(select(room, "#stage h2")).contains("this hits Link cache.");

        assertThat(page(post(room + "/go", Map.of("step", "wrap-up"))))
                .contains("end up with the same code?")
                .doesNotContain("See how it went");
        say(room, "The code is the primary key, so the second insert fails and we draw another.");
        assertThat(page(post(room + "/next", Map.of()))).contains("Let's wrap up.", "See how it went");
    }

    @Test
    void strongAnswersAlsoWaitInARoundWithAnotherQuestion() throws Exception {
        SessionId round = SessionId.next(new Random(3));
        List<RoundPlan.Item> items = Stream.of("design:url-shortener", "design:news-feed")
                .map(id -> new RoundPlan.Item(RoundType.DESIGN, ExerciseId.of(id), 30))
                .toList();
        var plan = new RoundPlan(Optional.empty(), 1, RoundType.DESIGN, "Design", 60, items, OptionalDouble.empty());
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            new MockEventLog(store.journal()).append(round, plan, Instant.now());
        }
        String room = post("/design/url-shortener?round=" + round.text(), Map.of());
        post(room + "/note", Map.of("api", "POST /links"));
        post(room + "/end", Map.of());
        assertThat(page(room))
                .contains("open after this round")
                .doesNotContain("next to strong ones", "A design that holds up", "Read a worked design");

        post("/interview/session/" + round.text() + "/end", Map.of());

        assertThat(page(room)).contains("next to strong ones");
    }

    @Test
    @Tag("long")
    void theReaderGetsTheWordsOnTheDrawingButNotItsMoves() throws Exception {
        String room = drawn(SOUND);
        post(
                room + "/edit",
                Map.of(
                        "at",
                        "links",
                        "product",
                        "postgres",
                        "shards",
                        "2",
                        "tables",
                        "links(code, url)",
                        "shardKey",
                        "code"));
        post(room + "/edit", Map.of("what", "label", "at", "web", "to", "links", "label", "insert, or fail"));
        post(room + "/edit", Map.of("what", "note", "at", "@note 1", "note", "<b>POST</b> /links"));
        post(room + "/edit", Map.of("what", "create", "name", "ZooKeeper", "from", "web"));
        assertThat(api.get(room).body())
                .contains("shard key: code", "not simulated")
                .doesNotContain("<b>POST</b> /links<");
        post(room + "/go", Map.of("step", "deep-dive"));
        post(room + "/edit", Map.of("what", "move", "pin", "yes", "at", "web", "x", "4321", "y", "7"));
        assertThat(api.get(room).body()).contains("Enter what you expect", "translate(4321 7)");
        post(room + "/run", Map.of("errors", "0", "latency", "25"));
        talk(room, "/ask", Map.of("text", "The other machine takes over."));
        post(room + "/end", Map.of());

        var readings = new PastedReadings(api);
        String request = readings.request(subject(room));
        readings.read(subject(room), ScriptedReader.grading("yes"));
        assertThat(request)
                .contains(
                        "links [database] (product: postgres; shard key: code; shards: 2; tables: links(code, url))",
                        "web → links (label: insert, or fail)",
                        "Note: <b>POST</b> /links",
                        "ZooKeeper [other]")
                .doesNotContain("[4321", "they changed it to");
    }

    @Test
    void theDrawingCanBeEditedWithoutScript() throws Exception {
        String room = drawn(SOUND);
        String selected = post(room + "/part", Map.of("part", "cache", "caller", "web"));
        Document page = Jsoup.parse(api.get(selected).body());
        assertThat(page.select("#editing > form")).isNotEmpty();
        assertThat(page.select("a").eachAttr("href")).anyMatch(link -> link.endsWith("?at=web%3Ecache#editing"));
        post(
                room + "/edit",
                Map.of("at", "cache", "name", "cache", "kind", "cache", "machines", "1,200", "shards", ""));
        post(room + "/edit", Map.of("what", "call", "at", "web", "to", "cache", "timeout", "50", "fallback", "links"));
        assertThat(page(room)).contains("1,200 machines", "timeout: 50ms, fallback: links");
        post(room + "/edit", Map.of("what", "remove", "at", "links"));
        assertThat(page(room)).doesNotContain("fallback: links");
        assertThat(page(post(room + "/undo", Map.of()))).contains("fallback: links");
    }

    @Test
    void anInterviewWithoutAVoteDoesntPromiseOne() throws Exception {
        String room = begin();
        post(room + "/end", Map.of());
        assertThat(page(room)).contains("gets no grade").doesNotContain("until somebody reads");
    }

    @Test
    void aDesignThatHeldIsNotAskedForItsProblem() throws Exception {
        String room = drawn(SOUND);
        post(room + "/go", Map.of("step", "deep-dive"));
        post(room + "/run", Map.of("errors", "0", "latency", "25"));

        assertThat(page(room)).contains("what could have gone wrong").doesNotContain("what fixes it");
    }
}
