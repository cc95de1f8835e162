package onsite.app.platform.compat;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import onsite.app.ApiClient;
import onsite.app.RecordedVersion;
import onsite.app.RecordedVersion.Source;
import onsite.app.Server;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Scripts, editors' plugins and bookmarks keep working: the server answers every request that an
/// older version answered.
///
/// A page may move if the old address redirects to it.
@Tag("slow")
@Timeout(300)
class KeptRequestsTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    /// Refusals that were lifted on purpose, and today's answer. A judgement no longer needs a `version`,
    /// and a round's code no longer needs an approach and a test.
    private static final Map<String, String> ACCEPTED_SINCE = Map.of(
            "/api/v1/judgements 422 application/problem+json",
            "200 text/event-stream",
            "/interview/session/ID/run 409 application/problem+json",
            "202 application/json",
            "/interview/session/ID/submit 409 application/problem+json",
            "202 application/json");

    @TempDir
    private Path temp;

    @Test
    void requestsAreAnsweredAsTheLastReleaseDid() throws Exception {
        assertAnsweredAsBefore(new RecordedVersion(227), "requests.txt");
    }

    @Tag("long")
    @ParameterizedTest(name = "format {0}")
    @ValueSource(ints = {40, 200, 223, 226})
    void requestsAreAnsweredAsOlderReleasesDid(int format) throws Exception {
        assertAnsweredAsBefore(new RecordedVersion(format), "requests.txt");
    }

    @ParameterizedTest(name = "format {0}")
    @ValueSource(ints = {223, 226, 227})
    @Tag("long")
    @Timeout(600)
    void labsAndLiveDrillsAreAnsweredAsBefore(int format) throws Exception {
        assertAnsweredAsBefore(new RecordedVersion(format), "long-requests.txt");
    }

    private void assertAnsweredAsBefore(RecordedVersion recorded, String requests) throws Exception {
        Path content = recorded.exercises(temp);
        Path home = recorded.open(Source.FOLDER, temp, content);
        List<String> lost = new ArrayList<>();
        TimeZone zone = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone(RecordedVersion.MORNING.getZone()));
        try (Server server = Server.start(RecordedVersion.surroundings(home, content), 0)) {
            var api = new ApiClient(server.address());
            String[] lines = recorded.text(requests).split("\n");
            for (int i = 0; i < lines.length; i += 2) {
                for (String difference : lost(api, lines[i], lines[i + 1].strip())) {
                    lost.add(lines[i] + ": " + difference);
                }
            }
        } finally {
            TimeZone.setDefault(zone);
        }
        assertThat(lost).isEmpty();
    }

    /// @param request such as `POST /plan hours=2`
    /// @param before such as `200 application/json {}` or `303 /plan`
    private static List<String> lost(ApiClient api, String request, String before) throws Exception {
        String[] asked = request.split(" ", 3);
        String route = asked[1].replaceFirst("^/interview/session/\\w+", "/interview/session/ID");
        String[] answered =
                ACCEPTED_SINCE.getOrDefault(route + " " + before, before).split(" ", 3);
        HttpResponse<String> now = send(api, asked[0], asked[1], asked.length > 2 ? asked[2] : "");
        int status = Integer.parseInt(answered[0]);
        if (status < 300 && now.statusCode() / 100 == 3) {
            now = api.get(to(api, now));
        }
        boolean same =
                status >= 400 || asked[1].startsWith("/api/") ? now.statusCode() == status : now.statusCode() < 400;
        if (!same) {
            return List.of("was " + before + " and is " + now.statusCode() + " " + now.body());
        }
        String type = now.headers().firstValue("Content-Type").orElse("");
        if (status < 300 && answered.length > 1 && !type.startsWith(answered[1])) {
            return List.of("was " + answered[1] + " and is " + type);
        }
        return answered.length > 2 ? RecordedJson.lostFields(JSON.readTree(answered[2]), now.body()) : List.of();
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
