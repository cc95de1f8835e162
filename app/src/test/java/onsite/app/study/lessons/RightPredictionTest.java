package onsite.app.study.lessons;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.app.ApiClient;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Predictions in the lessons that Onsite ships.
@Tag("slow")
class RightPredictionTest {
    @Test
    void onlyARightPredictionIsCalledRight(@TempDir Path home) throws Exception {
        var context = TestContext.of(home, TestContent.ALL, System.out, Clock.systemUTC());
        try (Server server = Server.start(context, 0)) {
            var api = new ApiClient(server);
            assertThat(predict(api, "hashing", "[1,1]")).contains("You're right: this code has a bug.");
            assertThat(predict(api, "hashing", "[2,3]"))
                    .contains("You predicted")
                    .doesNotContain("You're right");
            assertThat(predict(api, "tries", "False")).contains("You're right");
            assertThat(predict(api, "retries", "all")).contains("You're right.");
        }
    }

    /// Answers a lesson's first question, and returns the page.
    private static String predict(ApiClient api, String lesson, String prediction) throws Exception {
        Matcher field = Pattern.compile("run-(\\d+)-predicted")
                .matcher(api.get("/lesson/" + lesson).body());
        assertThat(field.find()).isTrue();
        return api.form("/lesson/" + lesson + "/run", Map.of("line", field.group(1), "predicted", prediction))
                .body();
    }
}
