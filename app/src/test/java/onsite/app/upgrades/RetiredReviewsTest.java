package onsite.app.upgrades;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import onsite.app.ApiClient;
import onsite.app.RecordedVersion;
import onsite.app.RecordedVersion.Source;
import onsite.app.Server;
import onsite.app.platform.store.erasure.Erasable;
import onsite.app.platform.web.TrashLink;
import org.jdbi.v3.core.Jdbi;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The reviews of five programs are gone, but what people did in them still opens.
@Tag("slow")
@Timeout(300)
class RetiredReviewsTest {
    private static final RecordedVersion RECORDED = new RecordedVersion(232);
    private static final String FINISHED_ID = "01m93nss9tzkg628d6awevpycg";
    private static final String FINISHED = "/reviews/problems/" + FINISHED_ID;

    /// Its mock round was ended while the review was open.
    private static final String LEFT = "/reviews/threads/01m9c6gr4js2xec2tpcbv4srzh";

    private static final String ROUND_OF_LEFT = "/interview/session/4wmc3vapenbjsd1sd46kh2esvf";

    /// This record has a review whose mock round is still running.
    private static final RecordedVersion RUNNING = new RecordedVersion(227);

    private static final String OPEN_ID = "01m9ff375hv9grbp9bj4e3d0a8";
    private static final String ROUND_ID = "cs9g9exwmefjvy2jc07wfmneq8";

    @TempDir
    private Path temp;

    @ParameterizedTest
    @EnumSource
    void aFinishedReviewOpensWithItsScoreAndWhatWasTyped(Source source) throws Exception {
        Path content = RECORDED.exercises(temp);
        try (Server server = start(RECORDED.open(source, temp, content), content)) {
            var api = new ApiClient(server);
            Document page = page(api, FINISHED);

            assertThat(page.select("#score").text()).isEqualTo("3 of 3 right");
            assertThat(page.select(".scores > li > b").eachText())
                    .containsExactlyInAnyOrder("Merge Intervals", "Top K Frequent Messages", "Single Number");
            assertThat(page.select(".folds").text())
                    .contains("Merge it.", "It's wrong.", "It's slow: O(n²).")
                    .contains("Your input messages = [\"b\",\"a\"]", "Your repair: Accepted import heapq");
            assertThat(page(api, "/reviews/problems").select("a").eachAttr("href"))
                    .contains(FINISHED, LEFT);
            assertThat(page(api, ROUND_OF_LEFT).select(".debrief > section > p").text())
                    .contains("Review five concurrent classes");
            for (String address : List.of("/today", "/plan", "/progress", "/mocks", "/practice/reviews")) {
                assertThat(page(api, address).select("a").eachAttr("href"))
                        .as(address)
                        .doesNotContain("/reviews/problems", "/reviews/threads");
            }
        }
    }

    @Test
    void anUnfinishedReviewKeepsItsDraftAndEndsItsRoundWithoutAGrade() throws Exception {
        Path content = RUNNING.exercises(temp);
        Path home = RUNNING.open(Source.FOLDER, temp, content);
        change(
                home,
                "insert into drafts (person, place, language, source, at, version, writer, edit)"
                        + " select person, ?, 'text', ?, at, 9999, 'tab', 1 from entries where id = ? limit 1",
                "form/repair." + OPEN_ID + ".0",
                "{\"text\": [\"1x2y\", \"with self.lock: half_a_fix\"]}",
                OPEN_ID);
        try (Server server = start(home, content)) {
            var api = new ApiClient(server);
            Document page = page(api, "/interview/session/" + ROUND_ID);

            assertThat(page.text())
                    .contains("Review five solutions", "This round gets no grade.")
                    .contains("Your draft of a repair with self.lock: half_a_fix");
            assertThat(page(api, "/reviews/problems/" + OPEN_ID).text()).contains("half_a_fix");
            assertThat(page(api, "/today").select("a").eachAttr("href"))
                    .doesNotContain("/interview/session/" + ROUND_ID);
        }
    }

    @Test
    void aRoundThatHadNotOpenedItsReviewAsksForPullRequests() throws Exception {
        Path content = RECORDED.exercises(temp);
        Path home = RUNNING.open(Source.FOLDER, temp, content);
        change(home, "delete from entries where id = ? and body like '%\"opened\"%'", ROUND_ID);
        try (Server server = start(home, content)) {
            Document page = page(new ApiClient(server), "/interview/session/" + ROUND_ID);

            assertThat(page.select("form").eachAttr("action"))
                    .anyMatch(action -> action.startsWith("/reviews/changes?round=" + ROUND_ID));
        }
    }

    @Test
    void aReviewGoesToTheTrashAndCanBeRestoredOrErased() throws Exception {
        Path content = RECORDED.exercises(temp);
        try (Server server = start(RECORDED.open(Source.FOLDER, temp, content), content)) {
            var api = new ApiClient(server);
            String delete = TrashLink.delete(Erasable.Type.ROUND, FINISHED_ID);
            assertThat(page(api, FINISHED).select("a").eachAttr("href")).contains(delete);

            post(api, delete);
            assertThat(api.get(FINISHED).statusCode()).isEqualTo(404);
            assertThat(page(api, TrashLink.PATH).text()).contains("Review five solutions");

            post(api, TrashLink.restore(Erasable.Type.ROUND, FINISHED_ID));
            assertThat(page(api, FINISHED).select("#score").text()).isEqualTo("3 of 3 right");

            post(api, delete);
            post(api, TrashLink.erase(Erasable.Type.ROUND, FINISHED_ID));
            assertThat(api.get(FINISHED).statusCode()).isEqualTo(404);
            assertThat(api.get("/export.json").body()).doesNotContain("Your repair: Accepted");
        }
    }

    private static Server start(Path home, Path content) {
        return Server.start(RecordedVersion.surroundings(home, content), 0);
    }

    private static void change(Path home, String statement, Object... values) {
        Jdbi.create("jdbc:sqlite:" + home.resolve("onsite.db")).useHandle(handle -> handle.execute(statement, values));
    }

    private static void post(ApiClient api, String address) throws Exception {
        HttpResponse<String> response = api.form(address, Map.of());
        assertThat(response.statusCode()).as(response.body()).isLessThan(400);
    }

    private static Document page(ApiClient api, String address) throws Exception {
        HttpResponse<String> response = api.get(address);
        if (response.headers().firstValue("Location").isPresent()) {
            return page(api, response.headers().firstValue("Location").orElseThrow());
        }
        assertThat(response.statusCode()).as(address).isEqualTo(200);
        return Jsoup.parse(response.body());
    }
}
