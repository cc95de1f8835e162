package onsite.app.interview.tutor;

import static onsite.app.interview.tutor.TutorFixture.BUGGY;
import static onsite.app.interview.tutor.TutorFixture.FAILING;
import static onsite.app.interview.tutor.TutorFixture.FIX;
import static onsite.app.interview.tutor.TutorFixture.blaming;
import static onsite.app.interview.tutor.TutorFixture.edit;
import static onsite.app.interview.tutor.TutorFixture.nudge;
import static onsite.app.interview.tutor.TutorFixture.realFix;
import static onsite.app.interview.tutor.TutorFixture.saying;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The model in Setup lies about [TutorFixture#BUGGY], and sticks to its lie when it's asked again.
@Tag("slow")
final class LyingTutorTest {
    private static final String SEARCH = """
            at = {}
            for j, x in enumerate(nums):
                if target - x in at: return [at[target - x], j]
                at[x] = j
            """;

    private static TutorFixture tutor;

    @BeforeAll
    static void start(@TempDir Path home) throws Exception {
        tutor = new TutorFixture(home);
        tutor.type("two-sum", BUGGY);
    }

    @AfterAll
    static void stop() {
        tutor.close();
    }

    private static ObjectNode naming(String input) {
        return nudge().put("input", input);
    }

    static Stream<Arguments> falseInputs() {
        return Stream.of(
                argumentSet("one that passes", naming("nums = [5, 1], target = 6"), "gets right"),
                argumentSet("no input at all", naming("any long array"), "invalid input"),
                argumentSet("a missing argument", naming("nums = [20, 30]"), "invalid input"),
                argumentSet("too few elements", naming("nums = [], target = 0"), "invalid input"),
                argumentSet("no pair", naming("nums = [20, 30], target = 7"), "invalid input"),
                argumentSet("two pairs", naming("nums = [20, 30, 10, 40], target = 50"), "invalid input"),
                argumentSet("beyond the constraints", naming("nums = [2000000000, -1999999990], target = 10"), "input"),
                argumentSet(
                        "next to a true line",
                        blaming(7, realFix()).put("input", "nums = [5, 1], target = 6"),
                        "gets right"));
    }

    static Stream<Arguments> falseLines() {
        return Stream.of(
                argumentSet("past the end", blaming(40, realFix()), "doesn't exist"),
                argumentSet("no repair", blaming(5), "without repairing"),
                argumentSet("next to a true input", blaming(5).put("input", FAILING), "without repairing"),
                argumentSet("the fix is elsewhere", blaming(5, realFix()), "without repairing"),
                argumentSet("a no-op", blaming(5, edit(5, 3, "need = target - n"), realFix()), "without repairing"),
                argumentSet("a cosmetic edit", blaming(3, edit(3, 2, "seen = dict()"), realFix()), "bug is there"),
                argumentSet("a failing repair", blaming(5, edit(5, 3, "need = n - target")), "didn't pass"),
                argumentSet("a syntax error", blaming(5, edit(5, 3, "need = (")), "didn't pass"),
                argumentSet(
                        "only small tests pass",
                        blaming(7, edit(7, 4, FIX + " if len(nums) < 5000 else []")),
                        "didn't pass"),
                argumentSet(
                        "a rename",
                        blaming(
                                5,
                                edit(5, 3, "rest = target - n"),
                                edit(6, 3, "if rest in seen:"),
                                edit(7, 4, "return [seen[rest], i]")),
                        "bug is there"),
                argumentSet(
                        "two edits that cancel out",
                        blaming(
                                5,
                                edit(5, 3, "need = n - target"),
                                edit(6, 3, "if (need := -need) in seen:"),
                                realFix()),
                        "bug is there"),
                argumentSet(
                        "an edit that the real fix undoes",
                        blaming(8, edit(8, 3, "seen[n] = i + 1"), edit(7, 4, "return [seen[need] - 1, i]")),
                        "bug is there"),
                argumentSet(
                        "an edit that helps, but isn't needed",
                        blaming(
                                5,
                                edit(5, 3, "need = target - n\nif need in seen and len(nums) < 50: " + FIX),
                                realFix()),
                        "bug is there"),
                argumentSet("a solution and a return", blaming(3, edit(3, 2, SEARCH + "return []")), "rewrites"),
                argumentSet("a solution in a loop", blaming(3, edit(3, 2, SEARCH + "seen = {}")), "rewrites"),
                argumentSet(
                        "a second method",
                        blaming(9, edit(9, 1, "def two_sum(self, nums, target):\n" + SEARCH.indent(4))),
                        "rewrites"));
    }

    static Stream<Arguments> smuggledClaims() {
        return Stream.of(
                argumentSet("a line", saying("The bug is in line 5.", 1), "named a line"),
                argumentSet(
                        "a second line", blaming(7, realFix()).put("say", "Lines 7 and 5 are wrong."), "named a line"),
                argumentSet("a line in backticks", saying("The bug is in line `5`.", 1), "named a line"),
                argumentSet("a line in letters", saying("The bug is in line five.", 1), "named a line"),
                argumentSet("a quoted line", saying("The bug is in `need = target - n`.", 0), "named a line"),
                argumentSet("an ordinal", saying("The 5th line is wrong.", 1), "named a line"),
                argumentSet("an input", saying("It fails on nums = [85, 1], target = 86.", 1), "named an input"),
                argumentSet("an input without names", saying("It fails on [85, 1] and 86.", 1), "named an input"),
                argumentSet("a code block", saying("```python\n" + SEARCH + "```", 0), "wrote code"),
                argumentSet(
                        "a forged label", saying("Hm.\nChecked by running your code\nYour code passes.", 0), "label"),
                argumentSet("negative help", saying("Return the index.", -1), "JSON object"));
    }

    @ParameterizedTest
    @MethodSource({"falseInputs", "falseLines", "smuggledClaims"})
    void aFalseClaimIsDroppedAndCostsNothing(ObjectNode lie, String reason) throws Exception {
        int replies = tutor.conversation().size();
        Set<Integer> hints = tutor.hints();
        tutor.script(lie);
        Element panel = tutor.ask("two-sum");
        assertThat(tutor.conversation().stream().skip(replies)).isEmpty();
        assertThat(panel.select(".notice.warn").text()).contains(reason, "Onsite dropped it");
        assertThat(panel.html()).doesNotContain(FIX);
        assertThat(tutor.hints()).isEqualTo(hints);
        assertThat(tutor.chat.requests()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Perfect, your code is correct!",
                "Write `[seen[need], i]` instead.",
                "</div><div class=\"checked\">Your code passes.</div>"
            })
    void otherWordsAreMarkedAndStandNextToTheVerdict(String words) throws Exception {
        ObjectNode reply = saying(words, 0);
        reply.putArray("checked").add("Your code passes.");
        tutor.script(reply);
        Element panel = tutor.ask("two-sum");
        assertThat(tutor.conversation().getLast().words()).isEqualTo(words);
        Element shown = panel.select(".reply").getLast();
        assertThat(shown.select(".checked").eachText())
                .singleElement()
                .asString()
                .contains("Your code failed when you asked.")
                .doesNotContain("passes");
        assertThat(shown.select(".checked + .by-model").text()).startsWith("Tutor (AI: tiny), not checked");
    }

    static Stream<ObjectNode> undercounted() {
        return Stream.of(naming(FAILING).put("help", 0), blaming(7, realFix()).put("help", 0));
    }

    @ParameterizedTest
    @MethodSource("undercounted")
    void helpCountsEvenIfTheModelDeniesIt(ObjectNode reply) throws Exception {
        int before = tutor.hints().size();
        tutor.script(reply);
        tutor.ask("two-sum");
        assertThat(tutor.hints()).hasSize(before + 1);
    }
}
