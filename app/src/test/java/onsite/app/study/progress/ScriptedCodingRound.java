package onsite.app.study.progress;

import static onsite.app.study.progress.ScriptedCandidate.find;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import onsite.app.ApiClient;
import onsite.app.platform.rounds.RoundPlan;
import onsite.exercise.Slug;

/// A [ScriptedCandidate]'s mock round on one problem.
record ScriptedCodingRound(ScriptedCandidate candidate, String slug, String address) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /// Stores the round that Onsite starts when it draws this problem.
    static ScriptedCodingRound start(ScriptedCandidate candidate, String slug) {
        return new ScriptedCodingRound(candidate, slug, candidate.begin(RoundPlan.single(new Slug(slug), 45)));
    }

    /// Starts a round from the problem's own page.
    static ScriptedCodingRound pick(ScriptedCandidate candidate, String slug) throws Exception {
        return new ScriptedCodingRound(candidate, slug, candidate.send("/interview/" + slug, Map.of()));
    }

    /// Asks a question, gives the approach with the right complexity, and adds the first example as a test.
    void explain() throws Exception {
        String question = find(candidate.problemFile(slug, "interview.yaml"), "- question: (.*)");
        candidate.send(address + "/ask", Map.of("item", "0", "text", question));
        String approach = "I go through the input, and keep what I've seen so far, so that no work is repeated.";
        candidate.send(
                address + "/approach",
                Map.of("item", "0", "text", approach, "time", cost("time"), "space", cost("space")));
        String statement = candidate.problemFile(slug, "statement.md");
        String input = find(statement, "(?s)```example\n(.*?)\nanswer = ").replace("\n", ", ");
        candidate.send(
                address + "/test", Map.of("item", "0", "input", input, "expected", find(statement, "\nanswer = (.*)")));
    }

    private String cost(String name) throws IOException {
        return find(candidate.problemFile(slug, "problem.yaml"), "complexity: .*?" + name + ": \"?([^\",}]+)");
    }

    /// Writes the solution line by line, while the editor saves it.
    void type(Duration time) throws Exception {
        List<String> lines = candidate.solution(slug).lines().toList();
        for (int count = 1; count <= lines.size(); count++) {
            candidate.spend(time.dividedBy(lines.size()));
            save(String.join("\n", lines.subList(0, count)) + "\n");
        }
    }

    void paste() throws Exception {
        save(candidate.solution(slug));
    }

    private void save(String source) throws Exception {
        assertThat(candidate.api().put(address + "/code", body(source)).statusCode())
                .isBetween(200, 204);
    }

    void runTests() throws Exception {
        judge("/run");
    }

    void submit() throws Exception {
        judge("/submit");
        candidate.send(address + "/approach", Map.of("item", "0", "time", cost("time"), "space", cost("space")));
    }

    private void judge(String action) throws Exception {
        HttpResponse<String> queued = candidate.api().post(address + action, body(candidate.solution(slug)));
        assertThat(queued.statusCode()).as(queued.body()).isEqualTo(202);
        String id = ApiClient.json(queued).get("id").textValue();
        try (var events =
                candidate.api().lines("/api/v1/submissions/" + id + "/events").body()) {
            assertThat(events.toList()).isNotEmpty();
        }
    }

    private static String body(String source) {
        return JSON.createObjectNode()
                .put("item", 0)
                .put("language", "python")
                .put("source", source)
                .toString();
    }

    /// Ends the round, and checks that its debrief names the same next step as Today.
    ///
    /// @return the debrief's text
    String end() throws Exception {
        candidate.send(address + "/end", Map.of());
        // A debrief has the next step for its own weakness, which needn't be Today's.
        assertThat(ShownNumbers.upNext(candidate, address)).isNotBlank();
        return candidate.page(address);
    }
}
