package onsite.app.interview.debrief;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import onsite.app.ApiClient;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.interview.room.RoundClient;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/// Plays the rounds that the tests of a debrief begin with.
public record PracticeRounds(ApiClient api, MovedClock clock) {
    public static final String WINDOW_BUG = """
            class Solution:
                def length_of_longest_substring(self, s: str) -> int:
                    last = {}
                    left = best = 0
                    for right, ch in enumerate(s):
                        if ch in last:
                            left = last[ch] + 1
                        last[ch] = right
                        best = max(best, right - left + 1)
                    return best
            """;
    public static final String WINDOW = WINDOW_BUG.replace("last[ch] + 1", "max(left, last[ch] + 1)");
    public static final String STORY =
            "Last May, our prices went stale. We rewrote the importer. We tested it for a week.";

    /// Returns where it leads.
    public String post(String path, Map<String, String> fields) throws Exception {
        HttpResponse<String> response = api.form(path, fields);
        assertThat(response.statusCode()).as(path + " " + response.body()).isEqualTo(303);
        return URI.create(response.headers().firstValue("Location").orElseThrow())
                .getPath();
    }

    /// Follows redirects.
    public Document page(String path) throws Exception {
        HttpResponse<String> response = api.get(path);
        Optional<String> next = response.headers().firstValue("Location");
        if (next.isPresent()) {
            return page(URI.create(next.get()).getPath());
        }
        assertThat(response.statusCode()).as(path).isEqualTo(200);
        return Jsoup.parse(response.body());
    }

    /// Submits a form with its hidden fields and these.
    public String submit(Element form, Map<String, String> more) throws Exception {
        Map<String, String> fields = new HashMap<>(more);
        form.select("input[type=hidden]").forEach(field -> fields.put(field.attr("name"), field.val()));
        return post(form.attr("action"), fields);
    }

    public static String subject(RoundClient round) {
        return round.address().replace("/interview/session/", "round/");
    }

    /// Calls buggy code done, and fixes it after the interviewer's counterexample. Ends the round.
    public RoundClient withMissedBug() throws Exception {
        var round = new RoundClient(api, post("/interview/longest-unique-substring", Map.of()));
        round.post("ask", Map.of("question", "0"));
        round.post(
                "approach", Map.of("text", "I slide a window, and jump past each repeat.", "time", "n", "space", "n"));
        clock.pass(Duration.ofMinutes(6));
        round.type(WINDOW_BUG);
        round.say("I'm done.");
        assertThat(round.press("check")).contains("Walk me through your code");
        clock.pass(Duration.ofMinutes(2));
        round.post("test", Map.of("input", "s = \"abba\"", "expected", "2"));
        round.type(WINDOW);
        round.send("run", WINDOW);
        round.send("submit", WINDOW);
        assertThat(round.press("probe")).contains("complexity");
        round.say("It's one pass, with one entry for each character.");
        round.press("probe");
        round.say("I don't know.");
        round.debrief();
        return round;
    }

    /// Tells a story with "we", and its stakes only when asked. Ends the round.
    public RoundClient withStory(String story) throws Exception {
        RoundClient round;
        do {
            round = new RoundClient(api, post("/mocks/single", Map.of("type", "behavioral")));
            round.press("probe"); // skips the introduction
            round.post("answer", Map.of("text", story, "notes", "yes"));
            round.press("probe");
            round.post("answer", Map.of("text", "Customers would have paid too much.", "notes", "yes"));
            post(round.address() + "/end", Map.of());
        } while (!round.select("#conversation").text().contains("Tell me about")); // a few questions ask for an opinion
        return round;
    }

    /// Presses "Try again" on the first of the candidate's lines that has these words. Returns where it leads.
    public String retry(String debrief, String words) throws Exception {
        Element line = page(debrief).select(".round-lines > .me").stream()
                .filter(each -> each.text().contains(words))
                .findFirst()
                .orElseThrow();
        return submit(line.expectFirst("form[action$=/retry]"), Map.of());
    }

    /// The debrief, once the model has finished. Waits as the page does.
    public Document settled(String address) throws Exception {
        Document page = page(address);
        while (page.selectFirst("form.working") != null) {
            api.form(page.expectFirst("form.working").attr("action"), Map.of());
            page = page(address);
        }
        return page;
    }

    /// Presses "Yes, now and from now on".
    public Document agree(String address) throws Exception {
        submit(page(address).expectFirst("form:has([name=always])"), Map.of("always", "yes"));
        return settled(address);
    }

    /// Sends a message to the coach, and waits for the reply.
    public Document tell(String address, String message) throws Exception {
        submit(page(address).expectFirst("#coach-form"), Map.of("message", message));
        return settled(address);
    }

    /// Submits the code after ten minutes, without a word. Ends the round.
    public RoundClient silentlySubmitting(String code) throws Exception {
        var round = new RoundClient(api, post("/interview/longest-unique-substring", Map.of()));
        clock.pass(Duration.ofMinutes(10));
        round.send("submit", code);
        round.debrief();
        return round;
    }
}
