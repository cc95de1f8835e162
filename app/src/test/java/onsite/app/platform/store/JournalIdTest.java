package onsite.app.platform.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import onsite.app.ApiClient;
import onsite.app.Server;
import onsite.app.TestContext;
import onsite.app.platform.store.erasure.Erasure;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalIdTest {
    private static Element journal(ApiClient api) throws Exception {
        return Jsoup.parse(api.get("/cards").body()).expectFirst("meta[name=journal]");
    }

    @Test
    void aPageFromBeforeEverythingWasErasedCannotWrite(@TempDir Path home) throws Exception {
        var context = TestContext.of(home, System.err);
        try (Server server = Server.start(context, 0);
                Store store = Store.open(new DataFolder(home).database())) {
            var api = new ApiClient(server);
            Element before = journal(api);
            var markers = store.journal().entries(Erasure.KIND);

            markers.append(Erasure.id("note", "two-sum"), new Erasure(List.of(), 0), Instant.EPOCH);
            assertThat(journal(api).attr("content")).isEqualTo(before.attr("content"));
            assertThat(journal(api).attr("data-erasure")).isNotEqualTo(before.attr("data-erasure"));

            markers.append(Erasure.EVERYTHING, new Erasure(List.of(), 0), Instant.EPOCH);
            var save = api.to("/api/v1/drafts/two-sum/python")
                    .header("Onsite-Journal", before.attr("content"))
                    .PUT(HttpRequest.BodyPublishers.ofString("{\"source\": \"# old\"}"));
            ApiClient.assertProblem(api.send(save), 409, "was erased or replaced");
        }
    }
}
