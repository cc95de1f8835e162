package onsite.app.interview.room;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import onsite.app.ApiClient;
import onsite.app.Server;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jsoup.select.Elements;

/// Plays the candidate of one round over HTTP.
public record RoundClient(ApiClient api, String address) {
    public static RoundClient begin(Server server, String path, Map<String, String> fields) throws Exception {
        var api = new ApiClient(server.address());
        String location =
                api.form(path, fields).headers().firstValue("Location").orElseThrow();
        return new RoundClient(api, location.replace(server.address(), ""));
    }

    public Elements select(String selector) throws Exception {
        return Jsoup.parse(api.get(address).body()).select(selector);
    }

    /// Posts a form about the current exercise, and returns the status.
    public int status(String action, Map<String, String> fields) throws Exception {
        Map<String, String> all = new HashMap<>(fields);
        all.put("item", select("#talk").attr("data-item"));
        return api.form(address + "/" + action, all).statusCode();
    }

    public void post(String action, Map<String, String> fields) throws Exception {
        assertThat(status(action, fields)).as(action).isEqualTo(303);
    }

    /// Returns the reply; empty if the interviewer kept quiet.
    public String say(String text) throws Exception {
        post("ask", Map.of("text", text));
        return reply();
    }

    /// Waits for the judge, as the page does.
    public String reply() throws Exception {
        while (!select("[data-reading]").isEmpty()) {
            api.form(address + "/observe", Map.of());
        }
        Element last = select("#talk-log > div").getLast();
        return last.hasClass("me") ? "" : last.select(".prose").text();
    }

    /// The headings under "What I heard".
    public List<String> heard() throws Exception {
        return select("#heard li > b").eachText();
    }

    private String code(String source) throws Exception {
        int item = Integer.parseInt(select("#talk").attr("data-item"));
        return new ObjectMapper().writeValueAsString(Map.of("item", item, "language", "python", "source", source));
    }

    public void type(String source) throws Exception {
        assertThat(api.put(address + "/code", code(source)).statusCode()).isBetween(200, 204);
    }

    /// @param what `run` or `submit`
    public void send(String what, String source) throws Exception {
        var response = api.post(address + "/" + what, code(source));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(202);
        api.get("/api/v1/submissions/" + ApiClient.json(response).get("id").textValue() + "/events");
    }

    /// Ends the round, and returns the debrief's text.
    public String debrief() throws Exception {
        api.form(address + "/end", Map.of());

        return select("main").text();
    }
}
