package onsite.app.interview.room;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import onsite.app.ApiClient;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.TestModels;
import onsite.app.interview.debrief.PracticeRounds;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Two coding rounds as a candidate typed them, with the small models and without a language model.
@Tag("slow")
@Timeout(300)
class BuiltInLimitsTest {
    private static final String WINDOW_BUG = """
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

    @TempDir
    private static Path home;

    private static Server server;

    @BeforeAll
    static void start() throws Exception {
        server = Server.start(TestContext.of(home, TestContent.ALL, System.err, Clock.systemUTC()), 0);
        new ApiClient(server.address())
                .form(
                        "/setup/models/folder",
                        Map.of("folder", TestModels.models().folder().toString()));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void longestSubstring() throws Exception {
        RoundClient round = RoundClient.begin(server, "/interview/longest-unique-substring", Map.of());
        String fixed = WINDOW_BUG.replace("last[ch] + 1", "max(left, last[ch] + 1)");

        assertThat(round.say("how big can it get, roughly?")).contains("50,000");
        assertThat(round.say("Full disclosure, I think I've seen something like this before."))
                .isNotEmpty();
        round.say(
                "So the dumb way is to check every substring with a set, that's like n squared at best. I think we can do better.");
        round.say(
                "Yeah. I'd keep a left and a right pointer and a dict of where I last saw each char. When I hit a repeat I jump left past the old position, and track the best length as I go.");
        round.say("Does that sound reasonable, or do you want me to think about it more?");
        assertThat(
                        round.say(
                                "Because for every right end I keep the longest window that has no duplicates, and the best answer has to end somewhere. It's linear, and the dict is at most 95 entries so constant space."))
                .contains("That would be fast enough.")
                .doesNotContain("doubts");
        round.type(WINDOW_BUG);
        assertThat(round.say("I always forget, does enumerate give the index first or the value first?"))
                .containsAnyOf("I'm not sure what you're asking.", "Do you mean")
                .doesNotContain("50,000");
        assertThat(round.say("so here I'm updating last after moving left, otherwise I'd overwrite the old index"))
                .isEmpty();
        assertThat(round.say("Okay I think that's it. Do you see anything wrong?"))
                .contains("Walk me through");
        round.say(
                "Sure. a, best 1. b, best 2. Second b, left goes to 2. Then a, last[a] is 0 so left goes to 1... oh wait, that moves left backwards. I'd get 3 and it should be 2.");
        round.type(fixed);
        assertThat(round.say("Good catch, thanks. Fixed it with a max on line 7, now abba gives 2."))
                .contains("I don't see a bug.")
                .doesNotContain("complexity");
        assertThat(
                        round.say(
                                "Like I said, O(n) time, one pass. Space is O(min(n, k)) with k the alphabet, so basically O(1)."))
                .doesNotContain("Are you sure");
        assertThat(round.heard()).contains("Time: O(n)", "Space: O(1)");
        assertThat(
                        round.say(
                                "For the empty string the loop never runs, so I return 0. For a single space I return 1. All same letters gives 1."))
                .contains("your dry run");
        assertThat(round.heard()).contains("Dry run: s = \"\" → 0");
        round.say("Yes.");
        round.send("submit", fixed);
        round.say("Honestly not much, since I'm already using a dict and Python iterates by code point.");
        assertThat(round.say("Should we move on to the second one?")).contains("That's all from me");
        assertThat(round.debrief())
                .contains("counts as a yes", "the interviewer showed you an input that your code failed on");
    }

    @Test
    void closestPoints() throws Exception {
        RoundClient round = RoundClient.begin(server, "/interview/k-closest-points-to-origin", Map.of());
        String solution = Files.readString(
                TestContent.ALL.resolve("problems/k-closest-points-to-origin/submissions/accepted/solution.py"));

        round.say(
                "I could just sort by distance, n log n. Or keep a max heap of size k, which is n log k. And I can skip the square root. Which would you prefer?");
        assertThat(round.say("Hmm, there's also quickselect but I'm a bit rusty on it. Is the heap good enough?"))
                .isNotEmpty()
                .doesNotContain("32-bit");
        assertThat(
                        round.say(
                                "I push negative squared distances on the heap, and whenever it has more than k, I pop the farthest. What's left is the answer. I'll write it."))
                .contains("Go ahead and code it.");
        round.type(solution);
        assertThat(
                        round.say(
                                "Let me dry run example one. Push -18, push -25, push -17, size is 3 so I pop -25. Left with [3,3] and [-1,4], which matches."))
                .contains("your dry run");
        round.post("ask", Map.of("text", "I'm done I think."));
        round.post("ask", Map.of("text", "Time is n log k and space is O(k) for the heap."));
        round.reply();
        assertThat(round.heard()).contains("Time: O(n log k)", "Space: O(k)");
        assertThat(round.say("I already walked through example one, is that enough?"))
                .contains("submit it")
                .doesNotContain("complexity", "below the editor", "test of your own");
        round.send("submit", solution);
        assertThat(round.reply()).contains("One more question");
        round.say("Yeah, quickselect: partition around a random pivot and only recurse into the side with index k.");
        round.say("Maybe build a k-d tree or a grid once and search only nearby cells.");
        assertThat(round.say("Thanks! Before we wrap up, what's your team like?"))
                .contains("practice interviewer");
    }

    @Test
    void anAnswerThatEndsInAQuestionIsStillAnAnswer() throws Exception {
        RoundClient round = RoundClient.begin(server, "/interview/longest-unique-substring", Map.of());
        round.post("approach", Map.of("text", "I slide a window.", "time", "n", "space", "n"));
        round.send("submit", PracticeRounds.WINDOW);
        assertThat(round.reply()).contains("One more question");

        assertThat(round.say("How long can it get?")).contains("no more details");
        assertThat(
                        round.say(
                                "Honestly, nobody needs that at work. It would be the same two passes, and nothing else would change. My solution is fine as it is. Are we done?"))
                .contains("One more question");
    }

    @Test
    void aComplexityIsNoApproachAndACorrectionIsAnswered() throws Exception {
        RoundClient round = RoundClient.begin(server, "/interview/longest-unique-substring", Map.of());

        assertThat(round.say("It will be O(n) time and O(n) space overall.")).contains("plan");
        assertThat(round.heard()).noneMatch(note -> note.startsWith("Approach"));

        round.say("I'd keep a left and a right pointer, and a dict of where I last saw each char. Can I code it?");
        round.say("Let's move on.");
        round.type(WINDOW_BUG);
        assertThat(round.say("Actually, it's O(n log n), I was wrong earlier."))
                .contains("I have O(n) time", "correct it under");
        assertThat(round.say("Sorry, I meant O(1) space.")).contains("I have O(1) space");
        assertThat(round.heard()).contains("Space: O(1)");
    }

    @Test
    void aLateQuestionIsAnsweredAndKeepsItsPlaceInTheRound() throws Exception {
        RoundClient round = RoundClient.begin(server, "/interview/longest-unique-substring", Map.of());
        round.say("I'd keep a left and a right pointer, and a dict of where I last saw each char. That's O(n) time.");
        round.say("Yes.");
        round.post("confirm", Map.of());
        assertThat(round.say("How long can the string be?")).contains("50,000");
        round.send("submit", WINDOW_BUG.replace("last[ch] + 1", "max(left, last[ch] + 1)"));

        assertThat(round.debrief())
                .containsSubsequence("a left and a right pointer", "How long can the string be?", "50,000");
    }

    @Test
    void aBetterPlanDoesNotInheritTheBruteForcesComplexity() throws Exception {
        RoundClient round = RoundClient.begin(server, "/interview/coin-ways", Map.of());
        assertThat(
                        round.say(
                                "I'd use recursion: for each coin, either use it again or move on to the next one. That's exponential."))
                .contains("Can you do better");
        round.say("Could I get a hint?");

        assertThat(
                        round.say(
                                "An array of ways, with the coins in the outer loop, and for each total I add ways[total - coin]."))
                .contains("time complexity be then");
        assertThat(round.say("Can you read what I wrote?")).doesNotContain("not sure");
    }
}
