package onsite.app.career.offers;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import onsite.app.ApiClient;
import onsite.app.OldRows;
import onsite.app.Patterns;
import onsite.app.Ran;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.RecordedPractice;
import onsite.app.RecordedVersion;
import onsite.app.Server;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.Store;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The pages about offers and pay.
@Tag("slow")
class OffersTest {
    @TempDir
    private Path home;

    private final MovedClock clock = new MovedClock();
    private Server server;
    private ApiClient api;

    @BeforeEach
    void start() throws Exception {
        clock.set("2026-11-09T12:00:00Z");
        server = Server.start(RecordedPractice.surroundings(home, clock, System.out), 0);
        api = new ApiClient(server.address());
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private String add(Map<String, String> fields) throws Exception {
        assertThat(api.form("/offers", fields).statusCode()).isEqualTo(303);
        String remove = page("/offers")
                .select("button[formaction$=/remove]")
                .eachAttr("formaction")
                .getLast();
        return Patterns.find("/offers/([0-9a-z]{26})/remove", remove);
    }

    private Document page(String path) throws Exception {
        return Jsoup.parse(api.get(path).body());
    }

    private static String value(Document page, String field) {
        return page.expectFirst("[name=" + field + "]").val();
    }

    @Test
    void emptyPageSaysHowToBegin() throws Exception {
        assertThat(api.get("/offers").body()).contains("No offers yet", "Add an offer");
        api.form("/offers/examples", Map.of());

        assertThat(api.get("/offers").body())
                .contains(
                        "These offers are made up.",
                        "Amazon (example) pays the most,",
                        "but not in year one.",
                        "+$146K",
                        "+$30.4K",
                        "If Fernhill (example) sells for")
                .doesNotContain("/counter-offer?", "/negotiation?");
    }

    @Test
    void anExampleNeverCompetesWithARealOfferOrReachesItsLetterOrCall() throws Exception {
        api.form("/offers/examples", Map.of());
        String acme = add(Map.of("company", "Acme", "base", "160K", "stock", "120K"));

        Document page = page("/offers?ask=" + acme);
        assertThat(page.select("#claim").text()).isEqualTo("Acme pays $190K a year.");
        assertThat(page.select("#set-aside a").eachText()).hasSize(3).allMatch(name -> name.endsWith("(example)"));
        assertThat(letter(page) + practice(page)).contains("company=Acme").doesNotContain("rival");

        String amazon = page.expectFirst("#set-aside a:contains(Amazon)").attr("href");
        clock.pass(Duration.ofSeconds(1));
        api.form(amazon, Map.of("company", value(page(amazon), "company"), "base", "300K"));
        api.form(amazon + "/copy", Map.of());
        assertThat(letter()).doesNotContain("rival");

        clock.pass(Duration.ofSeconds(1));
        api.form(amazon, Map.of("company", "Amazon", "base", "300K"));
        assertThat(letter()).contains("rival=Amazon&rival-average=300000");
    }

    @Test
    void anExampleThatAnEarlierVersionStoredWithoutItsMarkIsRecognized() throws Exception {
        Map<String, String> unmarked = new HashMap<>(ExampleOffers.all().getFirst());
        unmarked.putAll(Map.of("company", "Amazon", "frequency", "quarterly"));
        String id = "0".repeat(26);
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            new OldRows(store.journal())
                    .addFields("offer", id, unmarked, clock.instant())
                    .convert();
        }
        add(Map.of("company", "Acme", "base", "160K"));

        assertThat(page("/offers").select("#set-aside a").text()).isEqualTo("Amazon (example)");
        assertThat(letter()).doesNotContain("rival");
        assertThat(value(page("/offers/" + id), "company")).isEqualTo("Amazon (example)");
        assertThat(api.get("/offers/" + id + "/file").body()).contains("Amazon (example)");
    }

    @Test
    void aRisingSharePriceLiftsOnlyTheFirstOfYearlyGrants() throws Exception {
        add(Map.of("company", "Annual", "base", "150K", "stock", "80K", "schedule", "100", "renews", "true"));
        add(Map.of("company", "Locked", "base", "150K", "stock", "300K"));

        assertThat(page("/offers").select("#claim").text()).isEqualTo("Annual pays more.");
        Document risen = page("/offers?price=130");
        assertThat(risen.select("#claim").text()).startsWith("Locked pays more");
        assertThat(risen.select(".average strong").eachText()).containsExactly("$247.5K", "$236K");
    }

    @Test
    void barsCompareAveragesOnlyWithinOneCurrency() throws Exception {
        add(Map.of("company", "Half", "base", "100K"));
        add(Map.of("company", "Best", "base", "200K"));
        Document bars = page("/offers");
        assertThat(bars.select("#averages dt").eachText()).containsExactly("Best", "Half");
        assertThat(bars.select("#averages progress").eachAttr("value")).containsExactly("100", "50");

        add(Map.of("company", "Abroad", "base", "9M", "currency", "JPY"));
        Document mixed = page("/offers");
        assertThat(mixed.select("#averages dt").eachText()).contains("Abroad");
        assertThat(mixed.select("progress")).isEmpty();
    }

    @Test
    void everyOfferThatPaysLessCanBeAskedForMore() throws Exception {
        add(Map.of("company", "Best", "base", "200K"));
        String least = add(Map.of("company", "Least", "base", "100K"));
        add(Map.of("company", "Middle", "base", "150K"));

        assertThat(api.get("/offers").body()).contains("Ask Middle for both of these", "+$50K");
        Document asking = page("/offers?ask=" + least);
        assertThat(asking.text()).contains("Ask Least for both of these", "+$100K");
        assertThat(practice(asking)).startsWith("/negotiation?base=100000&bonus=0&company=Least");
    }

    @Test
    void aSingleOfferLeadsToPracticeWithItsNumbers() throws Exception {
        String id = add(Map.of("company", "Acme", "base", "100K"));

        assertThat(api.get("/offers").body()).contains("Ask Acme for more").doesNotContain("rival");
        assertThat(practice(page("/offers"))).startsWith("/negotiation?base=100000&bonus=0&company=Acme");
        assertThat(api.get("/offers/" + id).body()).contains("Year 4: $100K");
    }

    @Test
    void aFoldOpensForAMistakeInsideIt() throws Exception {
        String open = "details[open] > summary:contains(Shares, refreshers)";
        assertThat(page("/offers/new").select(open)).isEmpty();

        var refused = api.form("/offers", Map.of("company", "Acme", "base", "100K", "benefits", "some"));

        Document form = Jsoup.parse(refused.body());
        assertThat(form.select(open)).isNotEmpty();
        assertThat(form.select("#benefits-about.complaint")).isNotEmpty();
    }

    @Test
    void higherBaseRaisesTheBonusOnlyIfThereIsOne() throws Exception {
        add(Map.of("company", "Best", "base", "200K"));
        add(Map.of("company", "Flat", "base", "100K"));
        assertThat(api.get("/offers").body()).doesNotContain("raises your bonus");

        add(Map.of("company", "Bonus", "base", "120K", "bonus", "10"));

        assertThat(api.get("/offers").body()).contains("Ask Bonus for both of these", "raises your bonus");
    }

    @Test
    void mistakeIsExplainedNextToItsFieldAndNothingTypedIsLost() throws Exception {
        HttpResponse<String> response = api.form(
                "/offers",
                Map.of(
                        "company", "Acme <Labs>",
                        "base", "180K",
                        "stock", "100K",
                        "schedule", "50/40"));

        assertThat(response.statusCode()).isEqualTo(422);
        assertThat(response.body()).contains("Acme &lt;Labs>");
        Document form = Jsoup.parse(response.body());
        assertThat(value(form, "company")).isEqualTo("Acme <Labs>");
        assertThat(value(form, "schedule")).isEqualTo("50/40");
        assertThat(form.select("#schedule-about.complaint").text()).startsWith("The schedule adds up to 90%");
        assertThat(api.get("/offers").body()).contains("No offers yet");
    }

    @Test
    void salaryWithADotForThousandsIsNotAThousandTimesTooSmall() throws Exception {
        add(Map.of("company", "Acme", "currency", "EUR", "base", "85.000", "sign-on-1", "5.000 €"));

        assertThat(api.get("/offers").body()).contains("€85K", "€5K", "€90K");
    }

    @Test
    void anOfferChangedInAnotherTabIsNotReplacedUnseen() throws Exception {
        String id = add(Map.of("company", "Acme", "base", "100K"));
        String seen = value(page("/offers/" + id), "seen");
        clock.set("2026-11-09T12:05:00Z");
        Map<String, String> raise = Map.of("company", "Acme", "base", "120K", "seen", seen);
        assertThat(api.form("/offers/" + id, raise).statusCode()).isEqualTo(303);

        Map<String, String> old = Map.of("company", "Acme", "base", "100K", "level", "L5", "seen", seen);
        HttpResponse<String> refused = api.form("/offers/" + id, old);

        assertThat(refused.statusCode()).isEqualTo(409);
        assertThat(refused.body()).contains("You changed this in another tab");
        assertThat(value(Jsoup.parse(refused.body()), "level")).isEqualTo("L5");
        assertThat(api.get("/offers").body()).contains("$120K");
    }

    @Test
    void theEmailIsWrittenFromTheOffers() throws Exception {
        add(Map.of("company", "Best", "base", "200K"));
        add(Map.of(
                "company", "Amazon",
                "base", "100K",
                "sign-on-1", "30K",
                "sign-on-2", "20K",
                "stock", "100K",
                "schedule", "5/15/40/40"));

        // The gap over four years is 800K - 550K, which is more than anyone could ask for.
        assertThat(api.get(letter()).body())
                .contains(
                        "Base salary: $115K (you offered $100K)",
                        "Stock: $130K over four years",
                        "Sign-on bonus: $50K in the first year (you offered $30K)",
                        "That comes to $171.5K in the first year",
                        "Best’s offer averages $200K a year");
    }

    @Test
    void aStartupIsNotAskedForStockThatMayBeWorthNothing() throws Exception {
        add(Map.of("company", "Best", "base", "200K"));
        add(options("5", "250M 10%"));

        assertThat(api.get("/offers").body())
                .contains("Ask Fernhill for both of these", "in sign-on")
                .doesNotContain("in stock");
    }

    @Test
    void nothingTypedIsIgnored() throws Exception {
        HttpResponse<String> response = api.form(
                "/offers",
                Map.of(
                        "company", "Acme",
                        "base", "100K",
                        "schedule", "25/25/25/25",
                        "strike", "5"));

        assertThat(response.statusCode()).isEqualTo(422);
        assertThat(response.body())
                .contains(
                        "Enter the value of the grant, or its shares and the price of one.",
                        "Enter how many options you get.",
                        "Enter the company's total number of shares.")
                .doesNotContain("is missing");
    }

    private static Map<String, String> options(String price, String exits) {
        return Map.of(
                "company", "Fernhill",
                "base", "150K",
                "options", "100,000",
                "strike", "5",
                "all-shares", "100M",
                "preferred-price", price,
                "exits", exits);
    }

    @Test
    void commasInsideOfNumbersDoNotSeparateExits() throws Exception {
        add(options("5", "250,000,000 15%, 1B 5%"));

        Document page = page("/offers");
        assertThat(page.select("tbody th").eachText()).contains("$250M", "$1B");
        assertThat(page.text()).contains("a 95% chance that your options pay nothing");
    }

    @Test
    void valuationIsNotThePriceOfAShare() throws Exception {
        HttpResponse<String> response = api.form("/offers", options("500M", "1B 5%"));

        assertThat(response.statusCode()).isEqualTo(422);
        assertThat(response.body()).contains("enter the price of one share");
    }

    @Test
    void aFifthYearIsNamedButNotCounted() throws Exception {
        add(Map.of(
                "company", "Acme",
                "base", "100K",
                "stock", "100K",
                "schedule", "20/20/20/20/20",
                "refresher", "20K"));

        assertThat(api.get("/offers").body())
                .contains("Year 4: $135K", "Another $20K comes after year 4")
                .doesNotContain("Year 5");
    }

    @Test
    void offersAreEditedDuplicatedDeletedAndRestored() throws Exception {
        String id = add(Map.of("company", "Acme", "base", "100K"));
        clock.pass(Duration.ofSeconds(1));
        api.form("/offers/" + id, Map.of("company", "Acme", "base", "120K"));
        assertThat(api.get("/offers").body()).contains("Acme pays $120K a year.");

        clock.pass(Duration.ofSeconds(1));
        api.form("/offers/" + id + "/copy", Map.of());
        assertThat(api.get("/offers").body()).contains("These offers pay the same.", "Acme (2)");

        clock.pass(Duration.ofSeconds(1));
        String next = api.form("/offers/" + id + "/remove", Map.of())
                .headers()
                .firstValue("Location")
                .orElseThrow();
        assertThat(api.get(next).body())
                .contains("You deleted the offer from Acme.")
                .doesNotContain("Acme (2)");

        clock.pass(Duration.ofSeconds(1));
        api.form("/offers/" + id + "/restore", Map.of());
        assertThat(api.get("/offers").body()).contains("Acme (2)");
    }

    @Test
    void downloadedOfferWorksWithTheCommand() throws Exception {
        String id = add(Map.of(
                "company", "Acme: \"Labs\"",
                "base", "180,000",
                "sign-on-2", "10K",
                "stock", "100K",
                "schedule", "5/15/40/40",
                "refresher", "20K"));
        Path file = home.resolve("offer.yaml");
        Files.writeString(file, api.get("/offers/" + id + "/file").body());

        Ran ran = Ran.of(Map.of(), home, home, clock, port -> port, "offers", "compare", file.toString());

        assertThat(ran.err()).isEmpty();
        assertThat(ran.out()).contains("$185K", "$210K", "$230K", "$235K");
    }

    @Test
    void ratingsAreWeighted() throws Exception {
        String id = add(Map.of("company", "Acme", "base", "100K"));
        api.form(
                "/offers/weights",
                Map.of("weight-team", "5", "weight-commute", "1", "rate-team-" + id, "5", "rate-commute-" + id, "2"));

        assertThat(page("/offers").select("#fit tfoot td").eachText()).contains("4.5");
    }

    @Test
    void ownDataPointsStandBesideTheTable() throws Exception {
        HttpResponse<String> refused = api.form("/pay", Map.of("company", "Acme", "total", "much"));
        assertThat(refused.statusCode()).isEqualTo(422);
        assertThat(refused.body()).contains("Enter one such as 185,000 or 185K");

        api.form("/pay", Map.of("company", "Acme", "total", "250K"));
        api.form("/pay/private", Map.of("limit", "280K"));

        assertThat(api.get("/pay").body()).contains("$250K");
        assertThat(value(page("/pay"), "limit")).isEqualTo("280K");
        add(Map.of("company", "Acme", "base", "100K"));
        assertThat(api.get("/offers").body()).contains("Below your limit of $280K.");
        assertThat(page("/offers").select("#averages .complaint").text()).isEqualTo("Below your limit");
    }

    private String offers() throws Exception {
        return api.get("/offers").body();
    }

    @Test
    void aSignInTheBaseNamesTheCurrencyAndABonusMayBeAnAmount() throws Exception {
        add(Map.of("company", "Berlin", "base", "€85.000"));
        add(Map.of("company", "London", "base", "£120k"));
        add(Map.of("company", "Signed", "base", "100000", "bonus", "$20,000"));
        add(Map.of("company", "Short", "base", "110000", "bonus", "20k"));

        assertThat(page("/offers").select(".average strong").eachText()).contains("€85K", "£120K", "$120K", "$130K");
    }

    @Test
    void aQuestionIsAnsweredInPlace() throws Exception {
        Map<String, String> fields = new HashMap<>(options("5", "500M 10%, 1,5B 0.5"));
        fields.putAll(Map.of("options", "100.000", "strike", "2", "preferences", "120M"));

        HttpResponse<String> asked = api.form("/offers", fields);

        assertThat(asked.statusCode()).isEqualTo(422);
        Document form = Jsoup.parse(asked.body());
        assertThat(form.text()).contains("Does 100.000 mean 100,000 or 100?");
        assertThat(form.select("[name=options-means]").eachAttr("value")).contains("100,000");
        assertThat(form.select("[name=exits-means]").eachAttr("value")).contains("500M 10%, 1,5B 0.5%");
        assertThat(value(form, "preferences")).isEqualTo("120M");
        fields.putAll(Map.of("options-asked", "100.000", "options-means", "100,000"));
        // The answer doesn't count if the text was edited as well.
        fields.putAll(
                Map.of("exits", "500M 10%, 1,5B 1%", "exits-asked", "500M 10%, 1,5B 0.5", "exits-means", "9B 1%"));
        add(fields);
        Document saved = page("/offers");
        assertThat(saved.select("tbody th").eachText()).contains("$500M", "$1.5B");
        assertThat(saved.select("th:containsOwn($500M) ~ td").eachText()).startsWith("$75K", "$150K", "$300K");
    }

    @Test
    void oneYearGrantsAreRenewedForOneYear() throws Exception {
        add(Map.of("company", "Stripe", "base", "230K", "stock", "150K", "schedule", "100", "refresher", "150K"));

        assertThat(offers()).contains("Stripe pays $380K a year.", "Year 2: $380K", "Year 4: $380K");
        assertThat(api.get(letter() + "&want-stock=170K&write=yes").body())
                .contains("Stock: $170K over one year", "$400K in the first year");
    }

    private String addStripe() throws Exception {
        return add(Map.of(
                "company",
                "Stripe",
                "base",
                "215k",
                "bonus",
                "15",
                "sign-on-1",
                "30k",
                "stock",
                "150k",
                "schedule",
                "100"));
    }

    private void addAmazon() throws Exception {
        add(Map.of(
                "company",
                "Amazon",
                "base",
                "205k",
                "sign-on-1",
                "120k",
                "sign-on-2",
                "90k",
                "stock",
                "420k",
                "schedule",
                "5/15/40/40"));
    }

    private void answer(String offer, String renews) throws Exception {
        clock.pass(Duration.ofSeconds(1));
        assertThat(api.form("/offers/" + offer + "/renews", Map.of("renews", renews))
                        .statusCode())
                .isEqualTo(303);
    }

    private static String practice(Document page) {
        return page.expectFirst("a[href^=/negotiation?]").attr("href");
    }

    /// Starts the practice call that the Offers page links to.
    private String call() throws Exception {
        String address = api.form(practice(page("/offers")), Map.of())
                .headers()
                .firstValue("Location")
                .orElseThrow();
        return api.get(address.replace("#latest", "")).body();
    }

    @Test
    void aWinnerThatDependsOnARenewalIsNamedOnlyAfterTheAnswer() throws Exception {
        String stripe = addStripe();
        addAmazon();

        assertThat(RecordedVersion.readable(offers()))
                .contains(
                        "The best offer depends on whether Stripe renews its grant.",
                        "If Stripe renews it, Stripe pays more: $404.8K a year, against $362.5K at Amazon.",
                        "If Stripe doesn't, Amazon pays more: $362.5K a year, against $292.3K at Stripe.",
                        "Does Stripe renew its stock grant?")
                .doesNotContain("Practice asking", "less than", "To match");
        assertThat(page("/offers").select("progress")).isEmpty();
        assertThat(api.form("/offers/" + stripe + "/renews", Map.of()).statusCode())
                .isEqualTo(422);

        answer(stripe, "true");

        assertThat(offers())
                .contains("Stripe pays more.", "$404.8K", "Ask Amazon")
                .doesNotContain("Does Stripe renew");
        Element renews = page("/offers/" + stripe).expectFirst("[name=renews] option[selected]");
        assertThat(renews.val()).isEqualTo("true");
        assertThat(renews.text()).isEqualTo("Yes, at the same value");
        assertThat(api.get("/offers/" + stripe + "/file").body()).contains("renews: true");
        assertThat(call()).contains("a $120K sign-on bonus, and a $90K sign-on bonus in year two", "$362.5K");
    }

    @Test
    void aOneYearGrantStaysOneInTheEmailAndTheCall() throws Exception {
        String stripe = addStripe();
        addAmazon();
        answer(stripe, "false");

        assertThat(api.get(letter()).body())
                .contains(
                        "Amazon’s offer averages $362.5K a year",
                        "Stock: $195K over one year (you offered $150K)",
                        "would average $351.1K a year, without a new grant")
                .doesNotContain("$552");
        assertThat(call()).contains("$150K in stock over one year", "$292.3K").doesNotContain("over four years");
    }

    @Test
    void aRenewalThatCannotChangeTheWinnerIsNotAskedAboutButLimitsTheRequest() throws Exception {
        addStripe();
        add(Map.of("company", "Best", "base", "420K"));

        assertThat(offers())
                .contains("Best pays more,", "This assumes that Stripe renews its grant.")
                .doesNotContain("Does Stripe renew");
        assertThat(api.get(letter()).body())
                .contains("Stock: $165K over one year", "would average $419.8K a year, if the grant renews")
                .doesNotContain("Base salary: ");
    }

    @Test
    void theCallAveragesWhatTheOfferDoes() throws Exception {
        add(Map.of(
                "company",
                "Acme",
                "base",
                "170K",
                "bonus",
                "$25K",
                "stock",
                "200K",
                "schedule",
                "10/10/20/20/40",
                "refresher",
                "40K",
                "benefits",
                "5K"));

        assertThat(offers()).contains("Acme pays $245K a year");
        assertThat(call()).contains("with a $25K bonus, $200K in stock over five years", "$245K");
    }

    private String letter() throws Exception {
        return letter(page("/offers"));
    }

    private static String letter(Document page) {
        return page.expectFirst("a[href^=/counter-offer?]").attr("href");
    }

    @Test
    void theEmailQuotesAnotherOfferAtTodaysSharePrice() throws Exception {
        add(Map.of("company", "Best", "base", "280K", "stock", "800K"));
        add(Map.of("company", "Fernhill", "base", "165K"));

        assertThat(api.get(letter(page("/offers?price=130"))).body())
                .contains("Base salary: $189K (you offered $165K)", "averages $480K");
    }

    @Test
    void ratesRankCurrenciesAndApplyTheLimit() throws Exception {
        api.form("/pay/private", Map.of("limit", "$350K"));
        add(Map.of("company", "Berlin", "base", "€330K"));
        add(Map.of("company", "Pune", "base", "INR 6M"));
        assertThat(offers())
                .contains("different currencies", "Set an exchange rate to check this against your limit of $350K")
                .doesNotContain("Below your limit");

        HttpResponse<String> asked =
                api.form("/offers/rates", Map.of("fx-USD", "0,9", "fx-INR", "0.01", "fx-INR-on", "11/03/2026"));
        assertThat(asked.statusCode()).isEqualTo(422);
        assertThat(value(Jsoup.parse(asked.body()), "fx-USD")).isEqualTo("0,9");
        assertThat(asked.body()).contains("March 11, 2026", "November 3, 2026");
        api.form("/offers/rates", Map.of("fx-USD", "0,9", "fx-INR", "0.01", "fx-INR-on", "Nov 3"));

        assertThat(offers())
                .contains("Berlin pays more.", "1 INR = 0.01 EUR on Nov 3, 2026; 1 USD = 0.9 EUR on Nov 9, 2026")
                .containsOnlyOnce("Below your limit of $350K.");
        assertThat(page("/offers")
                        .select("#averages dt:contains(Pune) .complaint")
                        .text())
                .isEqualTo("Below your limit");
    }

    @Test
    void aLimitBesideAGoalInEurosIsNotTakenForDollars() throws Exception {
        var typed = new HashMap<>(Map.of("goal", "120.000 €", "limit", "99,5k", "currency", "USD"));

        HttpResponse<String> asked = api.form("/pay/private", typed);

        assertThat(asked.statusCode()).isEqualTo(422);
        assertThat(asked.body()).contains("Is 99,5k in EUR");
        assertThat(Jsoup.parse(asked.body()).select("[name=limit-means]").eachAttr("value"))
                .contains("99,5k EUR");
        typed.putAll(Map.of("limit-asked", "99,5k", "limit-means", "99,5k EUR"));
        api.form("/pay/private", typed);
        assertThat(value(page("/pay"), "limit")).isEqualTo("99,5k EUR");
    }

    @Test
    void anotherTabKeepsWhatThisOneDidNotTouch() throws Exception {
        api.form("/pay/private", Map.of("limit", "280K"));

        api.form("/pay/private", Map.of("goal", "350K", "goal-was", "", "limit", "", "limit-was", ""));
        HttpResponse<String> both = api.form("/pay/private", Map.of("goal", "350K", "limit", "250K", "limit-was", ""));

        assertThat(both.statusCode()).isEqualTo(409);
        assertThat(both.body()).contains("You changed this to 280K in another tab");
        assertThat(value(Jsoup.parse(both.body()), "limit")).isEqualTo("250K");
        Document saved = page("/pay");
        assertThat(value(saved, "limit")).isEqualTo("280K");
        assertThat(value(saved, "goal")).isEqualTo("350K");
    }

    @Test
    void whatAnOlderVersionSavedKeepsItsMeaning() throws Exception {
        String id = "0".repeat(26);
        var context = RecordedPractice.surroundings(home, clock, System.out);
        try (Store store = Store.open(context.home().database())) {
            store.journal()
                    .entries(OfferEntries.WISHES)
                    .put(new JournalEntryKind.Fields(Map.of("limit", "120.000")), clock.instant());
            new OldRows(store.journal())
                    .addFields(
                            "offer",
                            id,
                            Map.of("company", "Old", "base", "100.000", "bonus", "0.5", "sign-on-1", "€400"),
                            clock.instant())
                    .convert(context.migrations());
        }

        assertThat(offers()).contains("Old pays $100.6K a year.", "Below your limit of $120K.");
        Document form = page("/offers/" + id);
        assertThat(Stream.of("base", "bonus", "sign-on-1").map(field -> value(form, field)))
                .containsExactly("100000.00", "0.5%", "400.00");
        assertThat(form.select("input").eachAttr("name")).doesNotContain("base-means", "bonus-means");
    }

    @ParameterizedTest
    @CsvSource({"200K, 400 USD, Old pays $200.1K a year.", "€900, '', Old pays €900 a year."})
    void anOldOfferKeepsASmallAmountThatNamesItsCurrency(String base, String signOn, String pays) throws Exception {
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            new OldRows(store.journal())
                    .addFields(
                            "offer",
                            "0".repeat(26),
                            Map.of("company", "Old", "base", base, "sign-on-1", signOn),
                            clock.instant())
                    .convert();
        }

        assertThat(offers()).contains(pays);
    }

    @Test
    void aSmallGapCanBeClosedInAnyOneWayAndALargeOneOnlyInPart() throws Exception {
        add(Map.of("company", "Best", "base", "205K"));
        add(Map.of("company", "Close", "base", "200K"));
        assertThat(offers()).contains("To match Best", "Ask Close for any one of these");
        assertThat(page("/offers").select(".amounts b").eachText()).contains("+$5K", "+$20K");

        add(Map.of("company", "Far", "base", "480K"));
        assertThat(offers()).contains("To get closer to Far");
        assertThat(page("/offers").select(".amounts b").eachText())
                .contains("+$30K", "+$41K")
                .doesNotContain("+$275K");
    }
}
