package onsite.app.upgrades;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TimeZone;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import onsite.app.ApiClient;
import onsite.app.RecordedVersion;
import onsite.app.RecordedVersion.Source;
import onsite.app.Server;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Scripts, editors' plugins and bookmarks keep working: the server answers the routes in the last release's manual
/// as that release did.
///
/// A page may move if the old address redirects to it.
class KeptRequestsTest {
    private static final RecordedVersion RECORDED = RecordedVersion.LAST;
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    private Path temp;

    /// The `id` in the latest answer that had one. Recorded paths call it `LATEST`.
    private String latest = "";

    /// @param request such as `POST /api/v1/drill {}`
    /// @param answer such as `200 application/json {}` or `303`
    private record Exchange(String request, String answer) {
        int status() {
            return Integer.parseInt(answer.split(" ", 2)[0]);
        }
    }

    @Test
    void everyPublicRouteHasASuccessfulRequest() throws IOException {
        List<String> requests = Stream.concat(recorded("requests.txt").stream(), recorded("long-requests.txt").stream())
                .filter(exchange -> exchange.status() < 300)
                .map(Exchange::request)
                .toList();
        assertThat(RECORDED.text("routes.txt").lines()).isNotEmpty().allSatisfy(route -> {
            String pattern = route.replaceAll("\\{\\w+}", "[^/? ]+") + "([? ].*)?";
            assertThat(requests.stream().anyMatch(request -> request.matches(pattern)))
                    .as(route)
                    .isTrue();
        });
    }

    @Test
    @Tag("slow")
    @Timeout(300)
    void requestsAreAnsweredAsBefore() throws Exception {
        assertAnsweredAsBefore("requests.txt");
    }

    @Test
    @Tag("slow")
    @Tag("long")
    @Timeout(600)
    void labsAndLiveDrillsAreAnsweredAsBefore() throws Exception {
        assertAnsweredAsBefore("long-requests.txt");
    }

    private static List<Exchange> recorded(String file) throws IOException {
        return RECORDED.text(file)
                .lines()
                .gather(Gatherers.windowFixed(2))
                .map(pair -> new Exchange(pair.getFirst(), pair.getLast().strip()))
                .toList();
    }

    private void assertAnsweredAsBefore(String file) throws Exception {
        Path content = RECORDED.exercises(temp);
        Path home = RECORDED.open(Source.FOLDER, temp, content);
        List<String> lost = new ArrayList<>();
        TimeZone zone = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone(RecordedVersion.MORNING.getZone()));
        try (Server server = Server.start(RecordedVersion.surroundings(home, content), 0)) {
            var api = new ApiClient(server.address());
            for (Exchange before : recorded(file)) {
                lost(api, before).forEach(difference -> lost.add(before.request() + ": " + difference));
            }
        } finally {
            TimeZone.setDefault(zone);
        }
        assertThat(lost).isEmpty();
    }

    private List<String> lost(ApiClient api, Exchange before) throws Exception {
        String[] asked = before.request().split(" ", 3);
        String[] answered = before.answer().split(" ", 3);
        HttpResponse<String> now =
                send(api, asked[0], asked[1].replace("LATEST", latest), asked.length > 2 ? asked[2] : "");
        if (before.request().matches("POST /api/v1/drill .*\"talk\": true.*")) {
            // A drill is no longer held as a conversation.
            return now.statusCode() == 422 && now.body().contains("Mock → Incident") ? List.of() : List.of(now.body());
        }
        int status = before.status();
        if (status < 300 && now.statusCode() / 100 == 3) {
            now = api.get(to(api, now));
        }
        boolean same =
                status >= 400 || asked[1].startsWith("/api/") ? now.statusCode() == status : now.statusCode() < 400;
        if (!same) {
            return List.of("was " + before.answer() + " and is " + now.statusCode() + " " + now.body());
        }
        String type = now.headers().firstValue("Content-Type").orElse("");
        if (status < 300 && answered.length > 1 && !type.startsWith(answered[1])) {
            return List.of("was " + answered[1] + " and is " + type);
        }
        if (answered.length < 3) {
            return List.of();
        }
        latest = JSON.readTree(now.body()).path("id").asText(latest);
        return RecordedJson.lostFields(JSON.readTree(answered[2]), now.body());
    }

    private static String to(ApiClient api, HttpResponse<String> response) {
        return response.headers().firstValue("Location").orElseThrow().replace(api.address(), "");
    }

    private static HttpResponse<String> send(ApiClient api, String method, String path, String body) throws Exception {
        if (method.equals("GET")) {
            return api.get(path);
        }
        String type = body.startsWith("{") ? "json" : "x-www-form-urlencoded";
        return api.send(api.to(path)
                .method(method, BodyPublishers.ofString(body))
                .header("Content-Type", "application/" + type));
    }
}
