package onsite.app.interview.room;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.ApiClient;
import onsite.app.PastedReadings;
import onsite.app.Server;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.store.SessionId;
import onsite.exercise.ExerciseId;
import onsite.exercise.interview.RoundType;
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

    /// Stores a round on one exercise, as Onsite does when it draws that.
    public static RoundClient begin(Server server, RoundType type, ExerciseId exercise, Instant now) {
        SessionId id = SessionId.next(new SecureRandom());
        new MockEventLog(server.store().journal()).append(id, RoundPlan.single(type, exercise, 45), now);
        return new RoundClient(new ApiClient(server), "/interview/session/" + id);
    }

    public Elements select(String selector) throws Exception {
        var response = api.get(address);
        // An exercise may have a page of its own.
        while (response.statusCode() == 303) {
            response = api.get(response.headers().firstValue("Location").orElseThrow());
        }
        return Jsoup.parse(response.body()).select(selector);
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

    /// Like [#say], in a question round.
    public String answer(String text) throws Exception {
        post("answer", Map.of("text", text, "notes", "yes"));
        return reply();
    }

    /// Presses a button without fields, and returns the reply.
    ///
    /// @param action such as `probe`, `check` or `hint`
    public String press(String action) throws Exception {
        post(action, Map.of());
        return reply();
    }

    /// Whether the page has the button for this action.
    public boolean offers(String action) throws Exception {
        return !select("form[action$=/" + action + "]").isEmpty();
    }

    /// Picks a prepared question by its words, and returns the answer.
    public String pick(String question) throws Exception {
        Element form = select("#facts form").stream()
                .filter(each -> each.text().equals(question))
                .findFirst()
                .orElseThrow();
        post("ask", Map.of("question", form.expectFirst("[name=question]").val()));
        return reply();
    }

    /// Waits for the model's turn, as the page does.
    public void awaitTurn() throws Exception {
        while (!select("#arriving, #talk-log[data-reading]").isEmpty()) {
            Optional<JsonNode> progress = progress(-1);
            if (progress.isEmpty() && !select("#talk-log[data-reading]").isEmpty()) {
                api.form(address + "/observe", Map.of());
            }
            while (progress.isPresent()) {
                progress = progress(progress.get().get("version").intValue());
            }
        }
    }

    /// Waits for the words that are arriving to get beyond a version. Empty unless a turn is running.
    public Optional<JsonNode> progress(int seen) throws Exception {
        var response = api.form(address + "/observe", Map.of("seen", String.valueOf(seen)));
        assertThat(response.statusCode()).as(response.body()).isIn(200, 204);
        return response.statusCode() == 200 ? Optional.of(ApiClient.json(response)) : Optional.empty();
    }

    /// The last line once the model has finished; empty if it's the candidate's.
    public String reply() throws Exception {
        awaitTurn();
        Element last = select("#talk-log > div").getLast();
        return last.hasClass("me") ? "" : last.select(".prose").text();
    }

    /// The words of every line, in order.
    public List<String> lines() throws Exception {
        return select("#talk-log > div:not(#arriving) > .prose").eachText();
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

    /// Ends the round, and returns the request for its debrief.
    public String request() throws Exception {
        debrief();
        return new PastedReadings(api).request(address.replace("/interview/session/", "round/"));
    }

    /// Ends the round, and returns the debrief's text.
    public String debrief() throws Exception {
        api.form(address + "/end", Map.of());

        return select("main").text();
    }
}
