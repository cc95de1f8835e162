package onsite.app.career.negotiation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import onsite.app.ApiClient;
import onsite.app.OldRows;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.RecordedPractice;
import onsite.app.Server;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.lifecycle.SessionEventLog;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.store.export.ExportArchive;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class NegotiationPagesTest {
    @TempDir
    private static Path home;

    private static CommandContext context;
    private static Server server;
    private static ApiClient api;

    @BeforeAll
    static void start() throws Exception {
        var clock = new MovedClock();
        clock.set("2026-11-09T12:00:00Z");
        context = RecordedPractice.surroundings(home, clock, System.out);
        server = Server.start(context, 0);
        api = new ApiClient(server);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    /// Starts a practice and returns its address.
    private String begin() throws Exception {
        return address(api.form("/negotiation/example", Map.of("example", "google")));
    }

    private static String address(HttpResponse<String> response) {
        assertThat(response.statusCode()).isEqualTo(303);
        return response.headers().firstValue("Location").orElseThrow().replaceFirst("#.*", "");
    }

    private static Document page(String path) throws Exception {
        return Jsoup.parse(api.get(path).body());
    }

    private static String value(Document page, String field) {
        return page.select("[name=" + field + "]").val();
    }

    private void say(String address, int seq, String kind, String amount) throws Exception {
        Map<String, String> fields = Map.of("seq", String.valueOf(seq), "say", kind, "amount-" + kind, amount);
        assertThat(api.form(address, fields).statusCode()).isEqualTo(303);
    }

    @Test
    void aPracticeSurvivesARestartAndEndsWithADebrief() throws Exception {
        String address = begin();
        say(address, 1, "data", "");
        String before = api.get(address).body();
        assertThat(before).contains("Google offer", "What do you say?", "Could you get closer");

        server.close();
        start();

        assertThat(talk(api.get(address).body())).isEqualTo(talk(before));
        assertThat(api.get("/negotiation").body()).contains("Maya is waiting to hear from you.");
        say(address, 2, "sign", "");
        Document debrief = page(address);
        assertThat(debrief.text()).contains("You got $", "on the table.", "What each move got you", "Replay from here");
        assertThat(debrief.select("#moves .v-ac").text()).containsPattern("Gained \\$[1-9]");
        assertThat(debrief.select("#moves .v-wa").text()).containsPattern("Missed \\$[1-9]");
        assertThat(api.get("/negotiation").body()).contains("Your negotiations", "+$");
    }

    @Test
    void candidatesGuessOnceBeforeTheDebriefAndItChangesNothing() throws Exception {
        String address = begin();
        say(address, 1, "data", "");
        assertThat(api.get(address + "/guess").statusCode()).isEqualTo(303);

        String asking = address(api.form(address, Map.of("seq", "2", "say", "sign")));
        assertThat(api.get(asking).body())
                .contains("How much of the possible raise")
                .doesNotContain("on the table");
        String before = api.get(address).body();
        assertThat(address(api.form(asking, Map.of("guess", "all")))).isEqualTo(address);
        api.form(asking, Map.of("guess", "little"));

        String after = api.get(address).body();
        assertThat(after).contains("You guessed all of it.", "Your weakest moment");
        assertThat(content(after.replace("You guessed all of it.", ""))).isEqualTo(content(before));
        assertThat(address(api.get(asking))).isEqualTo(address);
    }

    @Test
    void takingTheFirstOfferEarnsNothingAndNeedsNoGuess() throws Exception {
        String address = begin();

        assertThat(address(api.form(address, Map.of("seq", "1", "say", "sign"))))
                .isEqualTo(address);

        assertThat(api.get(address).body())
                .contains("You took the first offer.", "You got none of the possible raise", "That cost you $");
        assertThat(page(address).select(".earned")).isEmpty();
    }

    private static String content(String page) {
        return Jsoup.parse(page).expectFirst("main").html();
    }

    private static String talk(String page) {
        return Jsoup.parse(page).expectFirst(".call").html();
    }

    @Test
    void aDoubleClickSaysItOnce() throws Exception {
        String address = begin();

        say(address, 1, "base", "190K");
        say(address, 1, "base", "190K");

        assertThat(api.get(address).body().split("I was hoping for a base of \\$190K", -1))
                .hasSize(2);
    }

    @Test
    void aWrongAmountIsExplainedAndKept() throws Exception {
        String address = begin();

        HttpResponse<String> response = api.form(address, Map.of("seq", "1", "say", "base", "amount-base", "90K"));

        assertThat(response.statusCode()).isEqualTo(422);
        Document call = Jsoup.parse(response.body());
        assertThat(value(call, "amount-base")).isEqualTo("90K");
        assertThat(call.select("p:has([name=amount-base]) #complaint").text())
                .contains("You already have $180K. Enter more than that.");
    }

    @Test
    void anOwnOfferStartsFromALinkAndKeepsWhatWasTyped() throws Exception {
        Document linked = page("/negotiation?company=Acme&base=170000");
        assertThat(linked.select("#own input").eachAttr("value")).contains("Acme", "170000");

        HttpResponse<String> refused = api.form("/negotiation", Map.of("company", "Acme", "base", "a lot"));
        assertThat(refused.statusCode()).isEqualTo(422);
        assertThat(refused.body()).contains("Enter one such as 185,000 or 185K");
        assertThat(value(Jsoup.parse(refused.body()), "base")).isEqualTo("a lot");

        String address = address(api.form("/negotiation", Map.of("company", "Acme", "base", "170K")));
        assertThat(api.get(address).body()).contains("Acme offer", "a $170K base.");
    }

    @Test
    void aReplayKeepsTheMovesBeforeIt() throws Exception {
        String address = begin();
        say(address, 1, "writing", "");
        say(address, 2, "base", "181K");
        say(address, 3, "sign", "");

        String again = address(api.form(address + "/replay", Map.of("move", "1")));

        assertThat(again).isNotEqualTo(address);
        assertThat(api.get(again).body())
                .contains("Could you send me the details in writing?", "What do you say?")
                .doesNotContain("I was hoping for a base of $181K");
    }

    @Test
    void exportsHavePractices() throws Exception {
        String address = begin();
        say(address, 1, "range", "");
        Path other = home.resolve("other.db");
        try (Store from = Store.open(context.home().database());
                Store to = Store.open(other)) {
            var out = new ByteArrayOutputStream();
            new ExportArchive(from, from.journal(), (_, _, _) -> Optional.empty()).write(out, Instant.EPOCH);
            new ExportArchive(to, to.journal(), (_, _, _) -> Optional.empty())
                    .read(new ByteArrayInputStream(out.toByteArray()), "export.json");

            assertThat(new SessionEventLog<>(to.journal(), NegotiationEntries.KIND).latest(5))
                    .isNotEmpty()
                    .isEqualTo(new SessionEventLog<>(from.journal(), NegotiationEntries.KIND).latest(5));
        }
    }

    @Test
    void theLetterAddsUp() throws Exception {
        String numbers = "?company=Google&base=180K&bonus=20&stock=280K&sign-on=50K";
        String wanted = "&want-base=200K&want-stock=320K&want-sign-on=75K&write=yes";

        assertThat(api.get("/counter-offer" + numbers + wanted).body())
                .contains("$395K in the first year: $200K base, $40K bonus");
        assertThat(api.get("/counter-offer" + numbers + "&want-base=100K&write=yes")
                        .body())
                .contains("Ask for at least what they offered.");
    }

    @Test
    void aRangeAndAPerkShowUpInTheDebrief() throws Exception {
        String address = begin();
        say(address, 1, "base", "181-183k");
        say(address, 2, "relocation", "");
        say(address, 3, "sign", "");

        assertThat(api.get(address).body()).contains("a base of $181K–$183K.", "$182K", "Perks", "Relocation.");
    }

    @Test
    void aPackageAndACloseAreStoredAndAGoodCloseIsCalledOne() throws Exception {
        String address = begin();
        say(address, 1, "rival", "");
        say(address, 2, "data", "");
        var empty = api.form(address, Map.of("seq", "3", "say", "package"));
        assertThat(Jsoup.parse(empty.body()).select("#complaint").text()).isEqualTo("Enter at least one amount.");

        api.form(
                address,
                Map.of("seq", "3", "say", "package", "amount-package-base", "205k", "amount-package-stock", "400k"));
        assertThat(page(address).select(".replies [type=text]").eachAttr("name"))
                .noneMatch(name -> name.endsWith("base") || name.endsWith("stock"));
        api.form(address, Map.of("seq", "4", "say", "close", "amount-close-sign-on", "80k"));
        say(address, 5, "sign", "");

        assertThat(page(address).text())
                .contains("I’ll sign today if you can do an $80K sign-on bonus.", "That was a good close.")
                .doesNotContain("Your weakest moment", "Replay from here");
    }

    @Test
    void askingAgainAfterANoIsCounted() throws Exception {
        String address = begin();
        say(address, 1, "stock", "400k");
        say(address, 2, "stock", "400k");
        say(address, 3, "sign", "");

        assertThat(page(address).select("#why").text())
                .startsWith("You asked for more twice, including once after a no.");
    }

    @Test
    void walkingAwayIsJudgedAgainstWhatTheCandidateHas() throws Exception {
        for (String current : List.of("400K", "171K")) {
            String address =
                    address(api.form("/negotiation", Map.of("company", "Acme", "base", "170K", "current", current)));
            say(address, 1, "current", "");
            say(address, 2, "walk", "");

            assertThat(api.get(address).body())
                    .contains(
                            "You walked away.",
                            current.equals("400K") ? "couldn’t have beaten your $400K" : "could have beaten your $171K")
                    .doesNotContain("of the possible raise");
        }
    }

    @Test
    void theLetterHasRangesPerksAndReasons() throws Exception {
        String offer = "/counter-offer?write=yes&company=Acme&base=187450&bonus=20k&want-base=195-210k";

        assertThat(api.get(
                                offer
                                        + "&want-remote=3&want-relocation=15k&want-vacation=5&want-education=3k&current=250k&walk=yes&to=Chen,+Maya")
                        .body())
                .contains(
                        "Hi Maya,",
                        "below the $250K a year I make now",
                        "- Base salary: $195K to $210K (you offered $187,450)",
                        "- Remote work: 3 days a week",
                        "- Relocation: $15K",
                        "- Vacation: 5 more days",
                        "- Courses and conferences: $3K a year",
                        "At the low end, that comes to $215K",
                        "I can’t accept the offer as it stands");
        assertThat(api.get(offer + "&current=150k").body())
                .contains("this won’t help you")
                .doesNotContain("I make now");
        Document tooHigh = page("/counter-offer?write=yes&company=Acme&base=165K&want-base=480K");
        assertThat(tooHigh.text()).contains("$480K is far above their $165K").doesNotContain("Base salary: ");
        assertThat(tooHigh.select("[name=want-base-means]").eachAttr("value")).contains("$189,750");
    }

    @Test
    void editsToTheLetterSurviveEveryUpdate() throws Exception {
        Map<String, String> fields =
                new HashMap<>(Map.of("company", "Acme", "base", "100K", "want-base", "110K", "write", "yes"));
        String draft = email(fields);
        String edited = draft.replace("Thank you for the offer!", "Thanks for lunch on Friday!")
                .replace("\n", "\r\n");
        fields.putAll(Map.of("draft", draft, "text", edited, "from", "Alex", "want-base", "112K"));

        assertThat(email(fields))
                .containsSubsequence("Thanks for lunch", "Base salary: $112K")
                .endsWith("Best,\nAlex");
        fields.put("text", edited.replace("Base salary: $110K", "Base salary: $111K"));
        assertThat(api.form("/counter-offer", fields).body())
                .containsPattern("(?s)Thanks for lunch.*\\$111K.*The new draft.*\\$112K");
        fields.put("want-base", "more");
        assertThat(api.form("/counter-offer", fields).body())
                .contains("Thanks for lunch", "The email hasn’t changed yet");
    }

    private static String email(Map<String, String> fields) throws Exception {
        return Jsoup.parse(api.form("/counter-offer", fields).body())
                .expectFirst("textarea#text")
                .wholeText();
    }

    /// Returns its address.
    private static String oldCall(int seed, List<Map<String, String>> events) {
        String id = SubmissionId.next(Instant.EPOCH, new Random(seed)).text();
        try (Store store = Store.open(context.home().database())) {
            var old = new OldRows(store.journal());
            events.forEach(fields -> old.addFields("negotiation", id, fields, Instant.EPOCH));
            old.convert(context.migrations());
        }
        return "/negotiation/" + id;
    }

    @Test
    void aCallThatAnOlderVersionSavedKeepsItsNumbers() throws Exception {
        String call = oldCall(
                1,
                List.of(
                        Map.of("company", "Old", "base", "85.000", "bonus", "0.5", "seed", "1"),
                        Map.of("say", "base", "amount", "86.000")));

        assertThat(api.get(call).body()).contains("an $85K base with a 0.5% bonus", "a base of $86K.");
    }

    @Test
    void anOldCallKeepsASalaryThatIsTooSmallToday() throws Exception {
        String call = oldCall(
                3,
                List.of(Map.of("company", "Old", "base", "€850", "seed", "1"), Map.of("say", "base", "amount", "860")));

        assertThat(api.get(call).body()).contains("€850 base", "a base of €860.");
    }

    @Test
    void anEmailThatAsksForMoreThanItsReasonLeavesTheNumberOut() throws Exception {
        String page = api.get(
                        "/counter-offer?write=yes&company=Acme&base=200K&want-base=220K&rival=Globex&rival-average=210K")
                .body();

        assertThat(page)
                .contains("I also have an offer from Globex", "up to $220K a year, which is more than Globex’s $210K")
                .doesNotContain("averages $210K");
    }

    @Test
    void onlyANewCallKeepsAFixedBonusAndEveryCallCapsItsSuggestions() throws Exception {
        Map<String, String> offer =
                Map.of("company", "Acme", "base", "200K", "bonus", "$20K", "rival", "Globex", "rival-average", "221K");
        Map<String, String> begun = new HashMap<>(offer);
        begun.put("seed", "1");
        String stored = oldCall(2, List.of(begun));
        String fresh = address(api.form("/negotiation", offer));

        say(stored, 1, "rival", "");
        say(fresh, 1, "rival", "");

        assertThat(api.get(stored).body())
                .contains("with a 10% bonus", "That would be more than the number you cited.");
        assertThat(value(page(stored), "amount-base")).doesNotStartWith("$");
        assertThat(api.get(fresh).body())
                .contains("with a $20K bonus", "That would be more than the number you cited.");
        assertThat(value(page(fresh), "amount-base")).doesNotStartWith("$");
    }

    @Test
    void aDebriefPutsNothingMadeUpIntoALetter() throws Exception {
        String madeUp = begin();
        say(madeUp, 1, "sign", "");
        assertThat(page(madeUp).select("a[href^=/counter-offer]").eachAttr("href"))
                .containsOnly("/counter-offer");

        Map<String, String> citing =
                Map.of("company", "Acme", "base", "190K", "rival", "Amazon", "rival-average", "335000");
        String own = address(api.form("/negotiation", citing));
        say(own, 1, "sign", "");
        assertThat(page(own).select("a[href^=/counter-offer]").attr("href"))
                .contains("company=Acme")
                .doesNotContain("rival");
    }
}
