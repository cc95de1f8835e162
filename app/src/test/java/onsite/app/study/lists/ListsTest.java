package onsite.app.study.lists;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import onsite.app.ApiClient;
import onsite.app.Server;
import onsite.app.TestContext;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Practice, its lists and search, as a browser gets them.
@Tag("slow")
@Timeout(120)
class ListsTest {
    @TempDir
    private static Path home;

    private static Server server;
    private static ApiClient api;

    @BeforeAll
    static void start() {
        server = Server.start(TestContext.of(home, System.err), 0);
        api = new ApiClient(server.address());
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static List<String> items(String address) throws Exception {
        return page(address).select("li > a").eachAttr("href");
    }

    private static Document page(String address) throws Exception {
        HttpResponse<String> page = api.get(address);
        assertThat(page.statusCode()).as(address).isEqualTo(200);
        return Jsoup.parse(page.body());
    }

    @Test
    void practiceHasATileAndATabForEachKind() throws Exception {
        List<String> kinds = List.of(
                "/problems",
                "/practice/levels",
                "/practice/sql",
                "/practice/reviews",
                "/practice/kata",
                "/practice/object",
                "/practice/lab",
                "/systems",
                "/incidents",
                "/questions",
                "/practice/card");

        assertThat(items("/practice")).containsExactlyInAnyOrderElementsOf(kinds);
        for (String kind : kinds) {
            assertThat(page(kind).select(".subnav a[aria-current=page]").eachAttr("href"))
                    .containsExactly(kind);
            assertThat(items(kind)).as(kind).isNotEmpty();
        }
    }

    @Test
    void reviewsAndAssistedRoundsShareAList() throws Exception {
        assertThat(api.get("/practice/reviews").body()).contains("/reviews/changes", "/assisted/payouts");
    }

    @Test
    void systemsAreDesignedAndRunFromOneList() throws Exception {
        assertThat(api.get("/systems").body()).contains("/design/news-feed", "/systems/news-feed");
    }

    @Test
    void aRunningSystemIsListedRightAfterItsDesignQuestion() throws Exception {
        Document list = page("/systems");
        List<String> links = list.select("#results li > a").eachAttr("href");
        List<String> designs =
                links.stream().filter(link -> link.startsWith("/design/")).toList();

        assertThat(designs).hasSize(2); // the third is in the panel
        for (String design : designs) {
            assertThat(links).containsSequence(design, design.replace("/design/", "/systems/"));
        }
        assertThat(list.select("#results a[href=/systems/news-feed] b").text()).isEqualTo("Run and break: News feed");
    }

    @Test
    void aSystemWhoseDesignQuestionIsMissingIsStillListed() throws Exception {
        assertThat(page("/systems").select("#run-it-and-break-it a").eachAttr("href"))
                .contains("/systems/chat")
                .doesNotContain("/systems/news-feed");
    }

    @Test
    void aDesignQuestionAndItsSystemLinkToEachOther() throws Exception {
        assertThat(page("/design/news-feed").select("main a").eachAttr("href")).contains("/systems/news-feed");
        assertThat(page("/systems/news-feed").select("main a").eachAttr("href")).contains("/design/news-feed");
    }

    /// An object design question has the same slug as this system.
    @Test
    void aSystemDoesNotLinkToAnUnrelatedQuestion() throws Exception {
        assertThat(page("/systems/ride-sharing").select("main a").eachAttr("href"))
                .isNotEmpty()
                .doesNotContain("/questions/ride-sharing");
    }

    @Test
    void bugSquashesAreListedWithPracticalCoding() throws Exception {
        assertThat(page("/practice/levels").select("main a").eachAttr("href")).contains("/squash/bank-import");
        assertThat(page("/incidents").select("main a").eachAttr("href"))
                .isNotEmpty()
                .noneMatch(link -> link.startsWith("/squash/"));
    }

    @Test
    void drillsAreRowsBecauseTheyShareOnePicture() throws Exception {
        Document list = page("/incidents");

        assertThat(list.select("#on-call .tasks .name").eachText()).containsExactly("Every other customer");
        assertThat(list.select("#results .sketch")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"10, 10", "25, 25", "7,", "soon,"})
    void onlyMinutesThatPracticeOffersAreRemembered(String asked, @Nullable String kept) throws Exception {
        HttpResponse<String> page = api.get("/practice?minutes=" + asked);

        assertThat(page.statusCode()).isEqualTo(200);
        assertThat(page.headers().firstValue("Set-Cookie").map(cookie -> cookie.replaceAll("^[^=]*=|;.*", "")))
                .isEqualTo(Optional.ofNullable(kept));
    }

    @Test
    void aCategoryAndADifficultyNarrowTheList() throws Exception {
        assertThat(items("/problems?category=hash-tables&difficulty=easy"))
                .contains("/problems/two-sum")
                .doesNotContain("/problems/lru-cache", "/problems/bit-count");
    }

    @ParameterizedTest
    @CsvSource({
        "two+sum, /problems/two-sum",
        "tow+sum, /problems/two-sum",
        "two+sums, /problems/two-sum",
        "dinning+philosofers, /kata/dining-philosophers",
        "parkng+lot, /object/parking-lot",
        "two+clicks+at+once, /kata/hit-counter",
        "decimall, /problems/add-two-numbers",
        "stripe, /mocks#stripe",
        "gogle, /mocks#google",
        "conflict+with+a+cowroker, /questions/",
        "threads, /practice/kata"
    })
    void searchFindsWhatWasMeant(String typed, String first) throws Exception {
        assertThat(items("/search?q=" + typed)).first().asString().startsWith(first);
    }

    @Test
    void searchSaysWhenItCorrectedAWord() throws Exception {
        assertThat(api.get("/search?q=cahce").body()).contains("for “cache”", "You typed “cahce”");
        assertThat(api.get("/search?q=cache").body()).doesNotContain("You typed");
    }

    @Test
    void aWordFindsEveryKindAndCardsComeAfterExercises() throws Exception {
        assertThat(items("/search?q=cache"))
                .extracting(address -> address.replaceAll("^/|[/?#].*", ""))
                .startsWith("problems", "kata")
                .containsSubsequence("systems", "questions", "review");
    }

    @ParameterizedTest
    @CsvSource({"''", "%3F%21", "qqqqzzzz", "987654"})
    void nonsenseFindsNothing(String typed) throws Exception {
        assertThat(items("/search?q=" + typed)).isEmpty();
    }
}
