package onsite.app.group;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import onsite.app.ApiClient;
import onsite.app.Patterns;
import onsite.app.TestContent;
import onsite.app.TestGroup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A whole class presses the same buttons at once, on a group's server with a real sandbox.
@Tag("long")
@Timeout(600)
class ClassAtOnceTest {
    private static final int MEMBERS = 30;
    private static final String LESSON = "/lesson/two-pointers";

    @Test
    void thirtyMembersRunAnExampleAndARecordingAndNobodyIsRefused(@TempDir Path home) throws Exception {
        try (TestGroup group = TestGroup.start(home, TestContent.ALL, Map.of(), Clock.systemUTC());
                var browsers = Executors.newVirtualThreadPerTaskExecutor()) {
            List<ApiClient> members = IntStream.range(0, MEMBERS)
                    .mapToObj(n -> group.signedIn("Member " + n))
                    .toList();
            ApiClient other = group.signedIn("Olga");
            String line = Patterns.find(
                    "name=\"line\" value=\"(\\d+)", other.get(LESSON).body());
            List<Future<HttpResponse<String>>> examples = new ArrayList<>();
            List<Future<HttpResponse<String>>> recordings = new ArrayList<>();
            for (int n = 0; n < MEMBERS; n++) {
                ApiClient member = members.get(n);
                String request = recordingRequest(n);
                examples.add(browsers.submit(() -> member.form(LESSON + "/run", Map.of("line", line))));
                recordings.add(browsers.submit(() -> member.post("/api/v1/recordings", request)));
            }

            assertThat(other.get("/today").statusCode()).isEqualTo(200);
            for (int n = 0; n < MEMBERS; n++) {
                assertThat(examples.get(n).get().body())
                        .contains("Wrong Answer", "This code returns", "heights = [2,7,");
                HttpResponse<String> response = recordings.get(n).get();
                assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
                JsonNode recording = ApiClient.json(response);
                assertThat(recording.get("steps")).isNotEmpty();
                assertThat(recording.get("input").textValue()).contains("[0," + n + "]");
            }
        }
    }

    private static String recordingRequest(int target) {
        return new ObjectMapper()
                .createObjectNode()
                .put("problem", "two-sum")
                .put("language", "python")
                .put("source", ApiClient.SOLUTION)
                .put("inputs", "nums = [0," + target + "]\ntarget = " + target)
                .toString();
    }
}
