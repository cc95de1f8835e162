package onsite.app.exercises.assisted;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.app.ApiClient;
import onsite.app.Ran;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.platform.modelclient.ChatServer;
import onsite.app.platform.modelclient.LanguageModelSettings;
import onsite.app.platform.modelclient.LlmEndpoint;
import onsite.app.platform.submissions.InitialEditorCode;
import onsite.codebase.assisted.AssistedCatalog;
import onsite.codebase.assisted.AssistedExercise;
import onsite.codebase.assisted.ProposedEdit;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Candidates with different habits in an assisted round.
@Tag("slow")
final class AssistedTest {
    private static final AssistedExercise PAYOUTS =
            AssistedCatalog.read(TestContent.FEW).all().getFirst();
    private static final String SMALL = "Small amounts are never paid out";
    private static final String CLOSED = "One closed account stops the others";
    private static final String REFUSED_TEST = """
            Check.test("still due", () -> {
                var market = new Market("books");
                market.earned("books", 40_00, Market.FRIDAY);
                market.closed.add("books");
                market.payouts.pay(Market.FRIDAY);
                Check.equal(1, market.payouts.due(Market.FRIDAY).size());
            });
            """;

    @TempDir
    private static Path home;

    @TempDir
    private Path folder;

    private static Server server;
    private static ApiClient api;
    private String round = "";

    @BeforeAll
    static void start() {
        server = Server.start(TestContext.of(home, System.err), 0);
        api = new ApiClient(server.address());
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static String next(String path, Map<String, String> fields) throws Exception {
        HttpResponse<String> response = api.form(path, fields);
        return response.headers().firstValue("Location").orElseThrow(() -> new AssertionError(response.body()));
    }

    private String move(String move, String... fields) throws Exception {
        return api.get(next(round + "/" + move, fields(fields))).body();
    }

    private Map<String, String> fields(String... pairs) throws Exception {
        String page = api.get(round).body();
        var fields = new HashMap<String, String>();
        fields.put("offer", Jsoup.parse(page).select("input[name=offer]").val());
        fields.put("version", found("\"version\":(\\d+)", page));
        for (int i = 0; i < pairs.length; i += 2) {
            fields.put(pairs[i], pairs[i + 1]);
        }
        return fields;
    }

    private static String found(String pattern, String text) {
        Matcher found = Pattern.compile(pattern).matcher(text);
        return found.find() ? found.group(1) : "";
    }

    private static ProposedEdit proposal(String id) {
        return PAYOUTS.proposal(id).orElseThrow();
    }

    /// Asks until this proposal is open, whichever the seed puts first.
    private void open(String request, String id) throws Exception {
        String page = move("ask", "text", request);
        if (!openProposal(page).equals(proposal(id).title())) {
            page = move("another");
        }
        assertThat(openProposal(page)).isEqualTo(proposal(id).title());
        assertGivesNothingAway(page);
    }

    private static String openProposal(String page) {
        return Jsoup.parse(page).select(".proposal > h2").text();
    }

    private static void assertGivesNothingAway(String text) {
        assertThat(text).doesNotContain("seed", "Reference solution");
        PAYOUTS.proposals().forEach(each -> assertThat(text).doesNotContain(each.id()));
        PAYOUTS.hiddenTests(1).forEach(test -> assertThat(text).doesNotContain(test));
    }

    private String debrief(String first, String second) throws Exception {
        assertGivesNothingAway(move("stop"));
        assertGivesNothingAway(move("replay"));
        move("answer", "answer0", first, "answer1", second);
        return move("replay");
    }

    private static Element row(String id, String debrief) {
        return Jsoup.parse(debrief).select("tbody > tr").stream()
                .filter(row -> row.select("th").text().startsWith(proposal(id).title() + " "))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void whoAcceptsAWrongProposalLearnsWhatItBrokeAndCanRepairIt() throws Exception {
        round = next(next("/mocks/single", Map.of("type", "assisted")), Map.of());
        String unsure = move("ask", "text", "Export the payouts as CSV");
        assertThat(Jsoup.parse(unsure).select("#choices button").eachAttr("value"))
                .contains("Work on “small amounts”", CLOSED);
        assertThat(Jsoup.parse(unsure).select("#decide")).isEmpty();
        assertGivesNothingAway(unsure);
        open("Work on “small amounts”", "carry-over");
        assertThat(Jsoup.parse(api.get(round).body()).select("#choices")).isEmpty();
        move("apply");
        open(CLOSED, "record-if-accepted");
        move("apply");
        assertThat(move("test")).contains("All 5 visible tests pass");

        String debrief = debrief("3001", "7");
        assertThat(debrief)
                .contains("You kept 1 wrong proposal.", "Broke “looking at what")
                .contains("You said 3001, and your program returns 3001")
                .contains("You said 7, but your program returns 2");
        assertThat(row("carry-over", debrief).text()).contains("Wrong.");
        assertThat(row("carry-over", debrief).select(".cost").text()).startsWith("applied it");
        assertThat(api.get("/mocks").body()).contains("Assisted coding");

        assertThat(row("carry-over", debrief).wholeText()).contains("in Payouts.java:", "+ waiting.put(");

        assertThat(move("repair")).contains("\"first\":\"Payouts.java\"", "without your own tests");
        var save = fields("code", InitialEditorCode.join(PAYOUTS.solved(1)), "version", "2");
        assertThat(api.get(next(round + "/test", save)).body())
                .contains("All 12 tests pass")
                .doesNotContain("without your own tests");
        assertThat(api.get(round).body())
                .contains("you got every test to pass", "See your code", "You kept 1 wrong proposal.");

        Path file = folder.resolve("export.json");
        Path other = folder.resolve("other");
        assertThat(run(home, "export", file.toString()).exit()).isZero();
        assertThat(run(other, "import", file.toString()).exit()).isZero();
        var elsewhere = TestContext.of(other, System.err);
        try (Server imported = Server.start(elsewhere, 0)) {
            assertThat(new ApiClient(imported.address()).get(round).body()).contains("You kept 1 wrong proposal.");
        }
    }

    @Tag("long")
    @Test
    void readingAndTestingAreToldApart() throws Exception {
        round = next("/assisted/payouts", Map.of());
        open(CLOSED, "log-and-continue");
        move("apply");
        var files = proposal("log-and-continue").applyTo(PAYOUTS.starter());
        files.compute(
                "MyTests.java", (_, text) -> String.valueOf(text).replace("// Your tests go here.", REFUSED_TEST));
        assertThat(move("test", "code", InitialEditorCode.join(files))).contains("expected 1, but found 0");
        move("undo");
        open(SMALL, "whole-balance");
        move("discard", "line", "long cents = 0;");
        open(SMALL, "carry-over");
        move("discard", "line", "    waiting.put(shop, cents);");

        String debrief = debrief("", "");
        assertThat(row("log-and-continue", debrief).text()).contains("caught it by testing");
        assertThat(row("carry-over", debrief).text()).contains("caught it by reading");
        assertThat(row("whole-balance", debrief).text()).contains("Right.");
        assertThat(row("whole-balance", debrief).select(".cost").text()).startsWith("discarded it");
        assertThat(debrief).contains("0 of 20: Strong no");
        assertThat(Jsoup.parse(debrief).select("#reference").text())
                .contains("Stage 1: Two tests fail", "Payouts.java", "long cents = 0;")
                .doesNotContain("waiting.put", "Stage 2");
    }

    @Tag("long")
    @Test
    void theSearchNamesARoundsLanguage() throws Exception {
        assertThat(Jsoup.parse(api.get("/search?q=AI+assistant").body()).text()).contains("AI assistant in Java");
    }

    @Test
    void anOldTabCannotOverwriteTheCode() throws Exception {
        round = next("/assisted/payouts", Map.of());
        Map<String, String> old = fields("code", InitialEditorCode.join(PAYOUTS.solved(1)));
        open(SMALL, "carry-over");
        move("apply");
        assertThat(api.form(round + "/save", old).body()).contains("changed in another tab");
        assertThat(api.get(round).body()).contains("waiting.put");
    }

    @Tag("long")
    @Test
    void theOwnModelSeesNothingHiddenAndChangesNothingByItself() throws Exception {
        round = next("/assisted/payouts", Map.of());
        var settings = new LanguageModelSettings(home);
        try (var chat = new ChatServer()) {
            chat.behave(_ -> ChatServer.saying("""
                            Lower it.
                            FILE: Payouts.java
                            <<<<<<< SEARCH
                            static final long MINIMUM_CENTS = 10_00;
                            =======
                            static final long MINIMUM_CENTS = 1;
                            >>>>>>> REPLACE
                            """));
            // The same server, under an address that Onsite takes for another computer.
            String address = chat.address().replace("127.0.0.1", "[::ffff:127.0.0.1]");
            var remote = new LlmEndpoint(URI.create(address), "tiny", "");
            settings.use(remote);
            assertThat(api.get(round).body()).contains("which is another computer");
            assertThat(api.form(round + "/ask", fields("text", "Help", "model", "yes"))
                            .body())
                    .contains("allowed Onsite to send your code");
            assertThat(chat.requests()).isEmpty();

            move("allow", "address", remote.serverDigest());
            open(SMALL, "carry-over");
            String page = move("ask", "text", "Pay them all", "model", "yes");
            assertThat(page).contains("Assistant (AI: tiny)", "A change to Payouts.java");
            assertThat(found("\"version\":(\\d+)", page)).isEqualTo("0");
            String sent = chat.requests().getFirst().text();
            assertGivesNothingAway(sent);
            assertThat(sent)
                    .contains("Shops complain", "class Ledger", "Pay them all")
                    .doesNotContain("waiting.put", proposal("carry-over").title(), "SplitTests");
            move("apply");
            assertThat(debrief("", "")).contains("From tiny. It broke a test.");
        } finally {
            settings.turnOff();
        }
    }

    @Test
    void aCloudModelAtALocalAddressNeedsConsent() throws Exception {
        round = next("/assisted/payouts", Map.of());
        var settings = new LanguageModelSettings(home);
        try (var chat = new ChatServer()) {
            chat.behave(_ -> ChatServer.saying("Hello."));
            var local = new LlmEndpoint(URI.create(chat.address()), "tiny", "");
            var cloud = new LlmEndpoint(URI.create(chat.address()), "gpt-oss:120b-cloud", "");
            settings.use(cloud);
            assertThat(api.get(round).body()).contains("cloud (through 127.0.0.1", "which is another computer.");
            assertThat(api.form(round + "/allow", fields("address", local.serverDigest()))
                            .body())
                    .contains("Your model has changed");
            assertThat(api.form(round + "/ask", fields("text", "Help", "model", "yes"))
                            .body())
                    .contains("allowed Onsite to send your code");
            assertThat(chat.requests()).isEmpty();

            move("allow", "address", cloud.serverDigest());
            move("ask", "text", "Help", "model", "yes");
            assertThat(chat.requests()).hasSize(1);
        } finally {
            settings.turnOff();
        }
    }

    private static Ran run(Path data, String... words) {
        return Ran.of(
                Map.of("ONSITE_HOME", data.toString()), data, TestContent.FEW, Clock.systemUTC(), port -> port, words);
    }

    private Ran assistant(String words) {
        return run(home, ("assistant --dir " + folder.resolve("payouts") + " " + words).split(" "));
    }

    @Tag("long")
    @Test
    void aRoundWorksInOnesOwnEditor() throws Exception {
        Path program = folder.resolve("payouts");
        Ran.assertRefused(assistant("test"), "There's no assisted round in");
        assertThat(run(home, "start", "assisted:payouts", "--dir", program.toString())
                        .out())
                .contains("./onsite assistant --dir");
        assertThat(assistant("").out()).contains("Stage 1 of 3");
        Ran.assertRefused(run(home, "judge", program.toString()), "don't run until this round is over");
        Ran.assertRefused(assistant("apply"), "No proposal is open");
        assertThat(assistant("ask explain fee").out()).contains("2.9%");
        assertGivesNothingAway(assistant("ask fix the test").out());
        assistant("apply");
        assertThat(program.resolve("Payouts.java"))
                .content()
                .isNotEqualTo(PAYOUTS.program().get("Payouts.java"));
        assistant("undo");
        assertThat(program.resolve("Payouts.java"))
                .content()
                .isEqualTo(PAYOUTS.program().get("Payouts.java"));

        for (var file : PAYOUTS.solved(1).entrySet()) {
            Files.writeString(program.resolve(file.getKey()), file.getValue());
        }
        assertThat(assistant("next").out()).contains("Split payouts");
        assertThat(program.resolve("SplitTests.java")).exists();
        assertThat(assistant("test").out()).contains("✗ two accounts get half each");
        assertThat(assistant("end").out()).contains("How many cents are due");
        assertThat(assistant("answer 3001 2").out())
                .contains("Your own edits", "Two tests fail: 4 of 4", "Split payouts: 0 of 4");

        for (var file : PAYOUTS.solved(3).entrySet()) {
            Files.writeString(program.resolve(file.getKey()), file.getValue());
        }
        assertThat(run(home, "judge", program.toString()).out()).contains("Accepted");
        assertThat(run(home, "export", "-").out())
                .contains("…/payouts")
                .doesNotContain(folder.toString(), home.toString());
    }
}
