package onsite.app.upgrades;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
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

/// A drill is no longer held as a conversation, but old conversations still open.
@Tag("slow")
@Timeout(300)
class RetiredDrillsTest {
    private static final RecordedVersion RECORDED = new RecordedVersion(232);
    private static final String DRILL = "/drill/shop-is-down";
    private static final String FINISHED_ID = "01m989dx4vx1kmfazw783dwh7g";
    private static final String FINISHED = DRILL + "/" + FINISHED_ID;
    private static final String ROUND = "qt5k64k88x2azkdjy12z4vqa2b";
    private static final String OPEN_ROUND = "/interview/session/1em9p60enhaaq0njf6werpbtqc";

    @TempDir
    private Path temp;

    @Test
    void conversationsOpenWithBothSidesAndCanBeErased() throws Exception {
        Path content = RECORDED.exercises(temp);
        Path home = RECORDED.open(Source.FOLDER, temp, content);
        // No recorded conversation had feedback, so this one borrows a shift's.
        Jdbi.create("jdbc:sqlite:" + home.resolve("onsite.db"))
                .useHandle(handle -> handle.execute(
                        "update entries set id = ? where kind = 'reading' and id like 'shift/%'",
                        "shift/" + FINISHED_ID));
        try (Server server = Server.start(RecordedVersion.surroundings(home, content), 0)) {
            var api = new ApiClient(server);

            assertThat(page(api, "/interview/session/" + ROUND).text())
                    .contains("That's a yes.", "Points 20 of 20", "You What changed? Interviewer Just before the alert")
                    .contains("You said Whether users notice anything.", "Feedback on your answers")
                    .doesNotContain("I'll watch");
            assertThat(page(api, DRILL).select("a").eachAttr("href")).contains(FINISHED);
            assertThat(page(api, OPEN_ROUND).text())
                    .contains("This round gets no grade.", "You Are customers affected?")
                    .doesNotContain("marketing moved its products", "I'll watch");

            post(api, TrashLink.delete(Erasable.Type.ROUND, ROUND));
            assertThat(api.get(FINISHED).statusCode()).isEqualTo(404);
            post(api, TrashLink.restore(Erasable.Type.ROUND, ROUND));
            assertThat(page(api, FINISHED).text()).contains("That's a yes.");
            assertThat(api.get("/export.json").body()).contains("Feedback on your answers");
            post(api, TrashLink.delete(Erasable.Type.ROUND, ROUND));
            post(api, TrashLink.erase(Erasable.Type.ROUND, ROUND));
            assertThat(api.get("/export.json").body()).doesNotContain("Feedback on your answers");
        }
    }

    @Test
    @Tag("long")
    void aConversationWhoseDrillIsGoneKeepsWhatWasTyped() throws Exception {
        Path content = RECORDED.exercises(temp);
        Path home = RECORDED.open(Source.FOLDER, temp, content);
        Files.move(content.resolve("incidents/shop-is-down"), temp.resolve("moved"));
        try (Server server = Server.start(RecordedVersion.surroundings(home, content), 0)) {
            assertThat(page(new ApiClient(server), FINISHED).text())
                    .contains("That's a yes.", "You What changed?", "You Whether users notice anything.");
        }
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
