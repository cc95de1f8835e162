package onsite.app.interview.room;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import onsite.app.ApiClient;
import onsite.app.Server;
import onsite.app.TestContext;
import onsite.app.platform.modelclient.ChatServer;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.RoundPlan;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What a candidate says in a coding round, in any order, and what the interviewer notes.
@Tag("slow")
@Timeout(240)
class WhatIHeardTest {
    private static final String RIGHT = """
            class Solution:
                def two_sum(self, nums, target):
                    seen = {}
                    for i, n in enumerate(nums):
                        if target - n in seen:
                            return [seen[target - n], i]
                        seen[n] = i
            """;
    private static final String PLAN = "I'd keep a hash map of what I've seen, so it's O(n) time and O(n) space.";
    private static final String DRY_RUN =
            "Let me trace nums = [4, 9, 1], target = 10. I store 4, then 9, and 1 finds 9, so it returns [1, 2].";

    @TempDir
    private static Path home;

    private static Server server;

    @BeforeAll
    static void start() {
        server = Server.start(TestContext.of(home, System.err), 0);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static RoundClient round() throws Exception {
        return RoundClient.begin(server, "/interview/two-sum", Map.of());
    }

    /// @param notes each has what it's about, its value and its quote
    private static String turn(String... notes) throws Exception {
        List<Map<String, String>> heard = Stream.of(notes)
                .map(note -> note.split(" \\| ", -1))
                .map(parts -> Map.of("about", parts[0], "value", parts[1], "quote", parts[2]))
                .toList();
        return new ObjectMapper().writeValueAsString(Map.of("say", "Go on.", "help", 0, "heard", heard));
    }

    @Test
    void aRulesNoteIsOnlyProposed() throws Exception {
        RoundClient round = round();
        round.say(PLAN);

        assertThat(round.heard()).containsExactly("Approach", "Time: O(n)", "Space: O(n)");
        assertThat(round.select("#heard [data-proposed] q").eachText()).containsOnly(PLAN);
    }

    @Test
    void oneClickConfirmsEveryNote() throws Exception {
        RoundClient round = round();
        round.say(PLAN);
        round.type(RIGHT);
        assertThat(round.say(DRY_RUN)).contains("your dry run");
        round.send("submit", RIGHT);

        assertThat(round.reply()).as("nothing is asked twice").contains("One more question");
        round.post(
                "confirm", Map.of("upTo", round.select("#confirm-heard button").val()));
        assertThat(round.select("[data-proposed]")).isEmpty();
        assertThat(round.debrief()).containsSubsequence(PLAN, DRY_RUN, "Submission: Accepted");
    }

    @Test
    void yesConfirmsOnlyWhatTheInterviewerHasSaidBack() throws Exception {
        RoundClient round = round();
        round.say(PLAN);
        round.say("Yes.");
        assertThat(round.select("[data-proposed]")).hasSize(3);

        assertThat(round.say("The partner is already in the map."))
                .contains("I noted your approach, O(n) time and O(n) space.");
        round.say("Yes, that's right.");
        assertThat(round.select("[data-proposed]")).isEmpty();
    }

    @Test
    void aFormCorrectsANoteUntilTheResultFreezesIt() throws Exception {
        RoundClient round = round();
        round.say("I'd keep a hash map of what I've seen, so it's O(n) time and O(1) space.");
        round.post("confirm", Map.of());
        round.post("approach", Map.of("time", "n^2"));
        round.post("dismiss", Map.of("message", "1", "index", "2"));
        assertThat(round.heard()).containsExactly("Approach", "Time: O(n²)");

        round.send("submit", RIGHT);
        assertThat(round.select("#heard [data-about=time]").text()).contains("Frozen");
        assertThat(round.select("#heard [data-about=time] form")).isEmpty();
        assertThat(round.status("dismiss", Map.of("message", "1", "index", "0")))
                .isEqualTo(409);
        round.post("complexity", Map.of("time", "n", "space", "n"));
        assertThat(round.heard()).containsSubsequence("Time: O(n²)", "Time: O(n)");
    }

    @Test
    void anUnclearDryRunFillsInTheFormThatCompletesIt() throws Exception {
        RoundClient round = round();
        round.type(RIGHT);
        round.say("Tracing it with four, nine, one and target 10, the last two match, so I get [1, 2].");
        Map<String, String> form = new HashMap<>();
        round.select("#heard form[action$=/test] [name]").forEach(field -> form.put(field.attr("name"), field.val()));

        assertThat(form).containsEntry("input", "").containsEntry("expected", "[1, 2]");
        form.put("input", "nums = [4, 9, 1], target = 10");
        round.post("test", form);
        round.debrief();
        assertThat(round.select(".round-lines").text().replace(" ", ""))
                .contains("Test:nums=[4,9,1]", "target=10→[1,2]");
    }

    @Test
    void anAppsNotesCountWithoutAClick() throws Exception {
        RoundClient round = round();
        round.post(
                "ask",
                Map.of(
                        "text",
                        "Remember each number, look for its partner, linear all told. With 4, 9 and 1 and a goal of ten, 1 and 2 come out.",
                        "turn",
                        turn(
                                "approach | Remember each number, and look up its partner. | Remember each number",
                                "time | O(n) | linear all told",
                                "dry-run | nums = [4, 9, 1], target = 10 -> [1, 2] | 1 and 2 come out")));
        assertThat(round.select("[data-proposed]")).isEmpty();

        assertThat(round.heard()).contains("Approach", "Time: O(n)").anyMatch(note -> note.startsWith("Dry run"));
    }

    @Test
    void eachCaseInAMessageHasItsOwnResult() throws Exception {
        RoundClient round = round();
        round.post(
                "ask",
                Map.of(
                        "text",
                        "With [4, 9, 1] and 10, the last two match, so [1, 2]. For [3, 3] and 6 it returns [0, 1].",
                        "turn",
                        turn(
                                "dry-run | nums = [4, 9, 1], target = 10 -> [1, 2] | With [4, 9, 1] and 10",
                                "dry-run | nums = [3, 3], target = 6 -> [0, 1] | For [3, 3] and 6")));

        assertThat(round.heard()).filteredOn(note -> note.startsWith("Dry run")).hasSize(2);
    }

    @Test
    void realQuotesWithInventedValuesAreNotNoted() throws Exception {
        RoundClient round = round();
        round.post(
                "ask",
                Map.of(
                        "text",
                        "Is it O(n log n) that you want, and would [4, 9, 1] with 10 return [0, 1] here?",
                        "turn",
                        turn(
                                "approach | One pass with a hash map from value to index. | that you want",
                                "time | O(n) | Is it O(n",
                                "space | O(n) | I never said this",
                                "dry-run | nums = [4, 9, 1], target = 10 -> [1, 2] | would [4, 9, 1] with 10")));
        assertThat(round.heard()).isEmpty();

        round.post("confirm", Map.of());
        assertThat(round.heard()).isEmpty();
        assertThat(round.debrief()).doesNotContain("One pass with a hash map from value to index.", "Test: ");
    }

    @Test
    void theNotesOfAModelThatPassedTheCheckNeedNoClick() throws Exception {
        try (var chat = new ChatServer()) {
            RoundClient round = round();
            chat.connect(round.api(), "");
            String notes = turn("time | O(n) | linear all told");
            chat.behave(_ -> ChatServer.saying(notes));
            try {
                round.say("Is linear all told what you'd call it?");
                assertThat(round.select("#built-in")).isEmpty();
            } finally {
                round.api().form("/setup/language-model/off", Map.of());
            }

            assertThat(chat.requests().getFirst().text()).contains("listenFor", "dry-run");
            assertThat(round.select("#heard b").eachText()).contains("Time: O(n)");
            assertThat(round.select("#heard [data-proposed]")).isEmpty();
        }
    }

    @Test
    void aRoundInSilenceRunsAndCountsForTheCodeAlone() throws Exception {
        RoundClient round = round();
        round.send("run", RIGHT);
        round.send("submit", RIGHT);

        assertThat(round.reply()).contains("Tell me how it works.");
        assertThat(round.debrief()).contains("counts as a yes, for the code alone");
    }

    @Test
    void movingOnSkipsAStepThenAFollowUpAndThenTheProblem() throws Exception {
        RoundClient round = round();
        assertThat(round.say("Let's move on.")).contains("Go ahead and code it.");
        round.post("approach", Map.of("text", "One pass, with a map.", "time", "n", "space", "n"));
        round.send("submit", RIGHT);
        String first = round.reply();

        assertThat(round.say("Let's move on.")).contains("One more question").isNotEqualTo(first);
        round.post(
                "ask",
                Map.of("text", "Enough of that.", "turn", "{\"say\": \"Okay.\", \"help\": 0, \"moveOn\": true}"));
        assertThat(round.reply()).contains("That's all from me");
    }

    @Test
    void askingForTheNextProblemOpensIt() throws Exception {
        RoundClient loop =
                RoundClient.begin(server, "/mocks", Map.of("company", "meta", "level", "senior", "seed", "7"));
        RoundClient round = RoundClient.begin(server, loop.address() + "/rounds/1", Map.of());

        round.say("Should we move on to the second one?");

        assertThat(round.select("#questions").text()).contains("Question 2 of");
    }

    @Test
    void theClockWaitsOnAReadyScreenThatOffersTheModels() throws Exception {
        var api = new ApiClient(server.address());
        int rounds = new MockEventLog(server.store().journal())
                .startingWith(RoundPlan.class)
                .size();
        Element menu = new RoundClient(api, "/mocks")
                .select("form:has(button[value=coding])")
                .getFirst();
        var ready = new RoundClient(api, menu.attr("action") + "?type=coding");

        assertThat(menu.hasAttr("method")).isFalse();
        assertThat(ready.select("#model-offer form").attr("action")).isEqualTo("/setup/models/offer");
        assertThat(ready.select("form[action=/mocks/single] button").val()).isEqualTo("coding");
        assertThat(new MockEventLog(server.store().journal()).startingWith(RoundPlan.class))
                .hasSize(rounds);
    }

    @Test
    void aRoundSaysWhyTheConnectedModelIsNotTalking() throws Exception {
        try (var chat = new ChatServer()) {
            RoundClient round = round();
            chat.choose(round.api(), "untried");
            try {
                assertThat(round.select("#built-in").text())
                        .contains("guided round", "untried hasn't passed the check");
            } finally {
                round.api().form("/setup/language-model/off", Map.of());
            }
            assertThat(round.select("#built-in")).isEmpty();
        }
    }
}
