package onsite.app.study.lists;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import onsite.app.ApiClient;
import onsite.app.FeatureRegistry;
import onsite.app.Server;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.text.Terminal;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Pages about the catalog as a whole, where there is little of it.
@Tag("slow")
@Timeout(180)
class BareCatalogTest {
    @TempDir
    private Path folder;

    private final HttpClient client = HttpClient.newHttpClient();

    private Server start() throws IOException {
        Files.createDirectories(folder.resolve("content/problems"));
        return Server.start(
                new CommandContext(
                        Terminal.of(System.err, System.err, false, false, Map.of()),
                        Map.of("ONSITE_HOME", folder.resolve("home").toString()),
                        folder,
                        folder.resolve("content"),
                        Optional.empty(),
                        Clock.systemUTC(),
                        FeatureRegistry.ALL),
                0);
    }

    private String get(Server server, String path) throws Exception {
        HttpResponse<String> response = client.send(
                HttpRequest.newBuilder(URI.create(server.address() + path))
                        .header("Accept", "text/html")
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(path).isLessThan(400);
        return response.body();
    }

    @Test
    void everyPageIsThereWithoutAnything() throws Exception {
        try (Server server = start()) {
            assertThat(get(server, "/roadmap")).contains("No roadmap", "By category");
            String practice = get(server, "/practice");
            assertThat(Jsoup.parse(practice).select("a").eachAttr("href"))
                    .contains("/systems")
                    .doesNotContain("/problems");
            assertThat(practice).doesNotContain("/practice/kata", "/practice/card");
            assertThat(get(server, "/approaches")).contains("Nothing to compare");
            assertThat(get(server, "/today")).contains("All done");
            assertThat(get(server, "/review")).contains("There are no cards yet");
            assertThat(get(server, "/progress")).contains("Do a mock round to see where you stand");
            assertThat(get(server, "/questions")).contains("No exercises yet");
            assertThat(get(server, "/export.json")).contains("\"onsite-export\"");
            assertThat(get(server, "/applications")).contains("No applications yet");
            assertThat(get(server, "/day")).contains("No wins yet");
            assertThat(get(server, "/problems"))
                    .contains("No exercises yet")
                    .doesNotContain("Any company", "Random problem");
            HttpResponse<Void> random = client.send(
                    HttpRequest.newBuilder(URI.create(server.address() + "/random?difficulty=easy"))
                            .build(),
                    HttpResponse.BodyHandlers.discarding());
            assertThat(random.statusCode()).isEqualTo(303);
            assertThat(random.headers().firstValue("Location")).hasValue("/problems?difficulty=easy");
            assertThat(random.headers().firstValue("Cache-Control")).hasValue("no-store");
        }
    }

    @Test
    void aSystemThatDoesNotStartSaysWhyAndOffersAnotherTry() throws Exception {
        try (Server server = start()) {
            Files.createDirectories(folder.resolve("home/systems/watched"));
            Files.writeString(folder.resolve("home/systems/watched/chat"), "not a folder");
            var program = new ApiClient(server);
            var person = new ApiClient(server.address(), Map.of("Accept", "text/html"));

            var page = person.form("/systems/chat/start", Map.of());
            assertThat(page.statusCode()).isEqualTo(500);
            assertThat(page.body()).contains("create the folder", "Try again");
            assertThat(Jsoup.parse(page.body()).select("form").eachAttr("action"))
                    .contains("/systems/chat/start");
            assertThat(ApiClient.json(program.form("/systems/chat/start", Map.of()))
                            .toString())
                    .contains("create the folder");
        }
    }

    @Test
    void brokenRoadmapSaysWhereToLook() throws Exception {
        Files.createDirectories(folder.resolve("content"));
        Files.writeString(folder.resolve("content/roadmap.yaml"), "topics: [");
        try (Server server = start()) {
            assertThat(get(server, "/roadmap")).contains("The roadmap can't be read");
            assertThat(get(server, "/setup")).contains("roadmap.yaml:1");
            assertThat(get(server, "/problems")).doesNotContain("problem package");
        }
    }
}
