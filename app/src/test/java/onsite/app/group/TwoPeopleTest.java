package onsite.app.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.app.ApiClient;
import onsite.app.TestGroup;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Two people use a group's server, and each sees only what they did themselves.
@Tag("slow")
@Timeout(120)
class TwoPeopleTest {
    private static final Pattern NEW = Pattern.compile("action=\"(/stories/[0-9a-z]{26})\"");
    private static final String WRONG = """
            class Solution:
                def two_sum(self, nums, target):
                    return [0, 0]
            """;

    @TempDir
    private static Path home;

    private static TestGroup group;
    private static ApiClient owner;
    private static ApiClient guest;

    @BeforeAll
    static void start() {
        group = TestGroup.start(home);
        owner = group.signedIn("Olga");
        guest = group.signedIn("Gus");
    }

    @AfterAll
    static void stop() {
        group.close();
    }

    @Test
    void storiesArePrivate() throws Exception {
        String prices = write(owner, "Stale prices");
        write(guest, "Lost orders");

        assertThat(owner.get("/stories").body()).contains("Stale prices").doesNotContain("Lost orders");
        assertThat(guest.get("/stories").body()).contains("Lost orders").doesNotContain("Stale prices");
        assertThat(guest.get("/stories/" + prices).statusCode()).isEqualTo(404);
        assertThat(guest.get("/story/" + prices).statusCode()).isEqualTo(404);
    }

    private static String write(ApiClient person, String title) throws Exception {
        Matcher form = NEW.matcher(person.get("/stories/new").body());
        assertThat(form.find()).isTrue();
        assertThat(person.form(form.group(1), Map.of("title", title)).statusCode())
                .isEqualTo(303);
        return form.group(1).replace("/stories/", "");
    }

    @Test
    void submissionsAndProgressArePrivate() throws Exception {
        String solved = submit(owner, ApiClient.SOLUTION, "AC");

        assertThat(guest.get("/api/v1/submissions/" + solved).statusCode()).isEqualTo(404);
        assertThat(guest.get("/api/v1/submissions/" + solved + "/events").statusCode())
                .isEqualTo(404);
        assertThat(guest.get("/submissions/" + solved).statusCode()).isEqualTo(404);
        assertThat(state(guest)).isEqualTo("untouched");
        assertThat(guest.get("/progress").body()).doesNotContain("1 submission");

        String tried = submit(guest, WRONG, "WA");

        assertThat(owner.get("/submissions").body()).contains(solved).doesNotContain(tried);
        assertThat(guest.get("/submissions").body()).contains(tried).doesNotContain(solved);
        assertThat(state(owner)).isEqualTo("solved");
        assertThat(state(guest)).isEqualTo("attempted");
        assertThat(owner.get("/progress").body()).contains("1 submission");
        assertThat(guest.get("/progress").body()).contains("1 submission");
    }

    private static String submit(ApiClient person, String source, String verdict) throws Exception {
        var judged = ApiClient.json(person.post("/api/v1/submissions", ApiClient.body("two-sum", "python", source)));
        assertThat(judged.path("verdict").asText()).isEqualTo(verdict);
        return judged.path("id").asText();
    }

    private static String state(ApiClient person) throws Exception {
        return ApiClient.json(person.get("/api/v1/problems/two-sum"))
                .path("state")
                .asText();
    }

    @Test
    void draftsArePrivate() throws Exception {
        String path = "/api/v1/drafts/two-sum/go";
        type(owner, path, "package owner");
        assertThat(guest.get(path).statusCode()).isEqualTo(404);
        type(guest, path, "package guest");

        assertThat(owner.get(path).body()).contains("package owner");
        assertThat(guest.get(path).body()).contains("package guest");
    }

    private static void type(ApiClient person, String path, String source) throws Exception {
        var draft = BodyPublishers.ofString("{\"source\":\"" + source + "\"}");
        assertThat(person.send(person.to(path).PUT(draft)).statusCode()).isEqualTo(204);
    }

    @Test
    void plansArePrivate() throws Exception {
        LocalDate today = LocalDate.now(ZoneId.systemDefault());
        plan(owner, today.plusDays(30));
        assertThat(guest.get("/plan.ics").statusCode()).isEqualTo(404);
        plan(guest, today.plusDays(60));

        assertThat(owner.get("/plan").body())
                .contains("value=\"" + today.plusDays(30) + "\"")
                .doesNotContain("value=\"" + today.plusDays(60) + "\"");
        assertThat(guest.get("/plan").body())
                .contains("value=\"" + today.plusDays(60) + "\"")
                .doesNotContain("value=\"" + today.plusDays(30) + "\"");
    }

    private static void plan(ApiClient person, LocalDate date) throws Exception {
        var target = Map.of("date", date.toString(), "hours", "2", "language", "go");
        assertThat(person.form("/plan", target).statusCode()).isEqualTo(303);
    }
}
