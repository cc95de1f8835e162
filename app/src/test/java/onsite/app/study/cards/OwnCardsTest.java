package onsite.app.study.cards;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import onsite.app.ApiClient;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.RecordedPractice;
import onsite.app.Server;
import onsite.app.platform.store.Store;
import onsite.app.study.anki.AnkiImport;
import onsite.app.study.importpreview.ImportAnswers;
import onsite.catalog.Decks;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Cards that people write, and how many new cards a day has.
@Tag("slow")
class OwnCardsTest {
    @TempDir
    private Path home;

    private final MovedClock clock = new MovedClock();
    private Server server;
    private ApiClient api;

    @BeforeEach
    void start() throws Exception {
        clock.setLocal("2026-11-09T12:00");
        server = Server.start(RecordedPractice.surroundings(home, clock, System.out), 0);
        api = new ApiClient(server.address());
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private Document page(String path) throws Exception {
        return Jsoup.parse(api.get(path).body());
    }

    private String action(String path, String form) throws Exception {
        return page(path).expectFirst(form).attr("action");
    }

    @Test
    void aCardIsWrittenReviewedAndNotReplacedUnseen() throws Exception {
        String card = action("/cards", "#card-form");
        Document refused =
                Jsoup.parse(api.form(card, Map.of("question", "Why Raft?")).body());
        assertThat(refused.text()).contains("Write the answer.");
        assertThat(refused.select("textarea[name=question]").val()).isEqualTo("Why Raft?");
        assertThat(api.form(card, Map.of("question", "Why Raft?", "answer", "It's *clear*.", "seen", ""))
                        .statusCode())
                .isEqualTo(303);

        Document review = page("/review?show=1");
        assertThat(review.text()).contains("Your cards", "Why Raft?");
        assertThat(review.select("#answer em").text()).isEqualTo("clear");
        assertThat(api.get("/practice/card").body()).contains("Why Raft?", "Write a card");
        assertThat(api.form(card, Map.of("question", "Why Paxos?", "answer", "Age.", "seen", ""))
                        .body())
                .contains("another tab", "Why Paxos?");

        api.form(card + "/remove", Map.of());
        assertThat(api.get("/review").body()).doesNotContain("Why Raft?");
        api.form(card + "/restore", Map.of());
        assertThat(api.get("/review").body()).contains("Why Raft?");
    }

    @Test
    void tenNewCardsADayAreTenEvenIfTheyComeBackThatDay() throws Exception {
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < 30; i++) {
            String card = page("/review").select("[name=card]").val();
            if (!card.isEmpty()) {
                api.form("/review", Map.of("card", card, "rating", "3", "seen", seen.add(card) ? "0" : "1"));
            }
            clock.pass(Duration.ofMinutes(3));
        }

        assertThat(seen).hasSize(10);
    }

    private void importing(String text) throws Exception {
        var in = new BufferedInputStream(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
        server.close();
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            AnkiImport.read(in, "deck.txt", Decks.read(home), new ImportAnswers(Map.of()))
                    .addTo(store.journal(), clock.instant());
        }
        start();
    }

    private String reviewAfter(String action) throws Exception {
        assertThat(api.form("/cards/decks", Map.of("deck", "Sorts", "do", action))
                        .statusCode())
                .isEqualTo(303);
        return api.get("/review").body();
    }

    @Test
    void anImportedDeckIsPagedPausedRemovedAndRestored() throws Exception {
        importing(IntStream.range(0, 250)
                .mapToObj(i -> "Sort " + i + "?\tYes\n")
                .collect(Collectors.joining("", "#deck:Sorts\n", "")));
        assertThat(api.get("/practice/card").body())
                .contains("Sort 9?", "/cards?deck=Sorts")
                .doesNotContain("Sort 10?");
        assertThat(api.get("/cards?deck=Sorts&page=2").body())
                .contains("Sort 149?", "Sort 50?", "Page 2 of 3")
                .doesNotContain("Sort 150?", "Sort 49?");
        api.form(action("/cards", "form[action$=/remove]"), Map.of());

        assertThat(reviewAfter("pause")).doesNotContain("Sort 0?");
        assertThat(api.get("/cards/decks").body()).contains("249 cards, paused");
        assertThat(reviewAfter("resume")).contains("Sort 0?", "Sorts");
        assertThat(reviewAfter("remove")).doesNotContain("Sort 0?");
        assertThat(api.get("/practice/card").body()).doesNotContain("Sorts");
        assertThat(reviewAfter("restore")).contains("Sort 0?");
        assertThat(api.get("/cards/decks").body()).contains("249 cards");
    }

    @Test
    void removingOrEditingACardReturnsToItsDeckAndPage() throws Exception {
        importing("#deck:Sorts\n"
                + IntStream.range(0, 250).mapToObj(n -> "Sort " + n + "?\tYes").collect(Collectors.joining("\n")));
        String list = "/cards?deck=Sorts&page=2";

        String removed = sendForm(list, "form[action*=/remove]", Map.of());
        assertThat(api.get(removed).body()).contains("Removed “Sort 149?”", "Sort 148?", "Page 2 of 3");
        assertThat(sendForm(removed, "form#removed", Map.of())).isEqualTo(list);

        String edit = page(list).expectFirst("a:containsOwn(Sort 149)").attr("href");
        String seen = page(edit).expectFirst("#card-form [name=seen]").val();
        var changed = Map.of("question", "Stable?", "answer", "Yes", "seen", seen);
        assertThat(sendForm(edit, "#card-form", changed)).isEqualTo(list);
    }

    /// @return where it leads, without the anchor
    private String sendForm(String path, String form, Map<String, String> fields) throws Exception {
        var response = api.form(action(path, form), fields);
        return response.headers().firstValue("Location").orElseThrow().replaceFirst("#.*", "");
    }

    @Test
    void aPictureIsServedInASandbox() throws Exception {
        importing("#html:true\n<img src='data:image/svg+xml,%3Csvg/%3E'>\tA tree");
        var picture = api.get(
                page("/review").expectFirst("img[src^=/cards/pictures/]").attr("src"));
        assertThat(picture.body()).isEqualTo("<svg/>");
        assertThat(picture.headers().allValues("Content-Security-Policy"))
                .singleElement()
                .asString()
                .startsWith("sandbox; default-src 'none'");
    }

    @Test
    void searchHasPagesAndForgetsWhatWasEditedAway() throws Exception {
        importing(
                IntStream.range(0, 120).mapToObj(i -> "Zebra " + i + "?\tYes\n").collect(Collectors.joining()));
        assertThat(api.get("/search?q=zebra").body())
                .contains("120 results", " 49?", "page-in-cards=2#in-cards")
                .doesNotContain(" 50?");
        assertThat(api.get("/search?q=zebra&page-in-cards=3").body())
                .contains(" 119?", "Page 3 of 3")
                .doesNotContain(" 99?");

        String card = action("/cards", "#card-form");
        String start = "word ".repeat(50);
        api.form(card, Map.of("question", start + "okapi", "answer", "Yes"));
        assertThat(api.get("/search?q=okapi").body()).contains("1 result");
        String seen = page(card).expectFirst("#card-form [name=seen]").val();
        api.form(card, Map.of("question", start + "quagga", "answer", "Yes", "seen", seen));
        assertThat(api.get("/search?q=quagga").body()).contains("1 result");
        assertThat(api.get("/search?q=okapi").body()).contains("No results");
    }
}
