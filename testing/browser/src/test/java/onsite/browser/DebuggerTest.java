package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Keyboard;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Stepping through a recorded run.
@ExtendWith(Stage.class)
final class DebuggerTest {
    private static final String WRONG = """
            class Solution:
                def single_number(self, nums):
                    last = len(nums) - 1
                    for i in range(last):
                        if nums[i] > nums[last]:
                            self.swap(nums, i, last)
                    return nums[0]

                def swap(self, nums, a, b):
                    print("swap", a, b)
                    nums[a], nums[b] = nums[b], nums[a]
                    return
            """;

    private static Locator headline(Page page) {
        return page.locator("#step h2");
    }

    private static Page stepThrough(Visit visit, String slug, String source, String input) {
        Page page =
                visit.openProblem(slug).write("Python", source).shown("Result").page();
        visit.tab("Your input").click();
        page.locator("#input").fill(input);
        page.locator("[data-step=input]").click();
        page.locator("#step h2, #step-notice.bad").waitFor();
        return page;
    }

    private static void clickLine(Page page, int line) {
        page.locator(".cm-lineNumbers")
                .getByText(Pattern.compile("^" + line + "$"))
                .last()
                .click();
    }

    @Test
    void aRunIsSteppedThroughBothWaysUntilTheCodeChanges(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = stepThrough(visit, "single-number", WRONG, "nums = [2,1,1]");
            Keyboard keys = page.keyboard();
            clickLine(page, 12);
            assertThat(page.locator("#said")).hasText("After line 11: nums[0] is now 1. nums[2] is now 2");
            assertThat(page.locator("#step .pointer")).hasText(new String[] {"a", "i", "b", "last"});
            assertThat(page.locator("[data-mark=waiting]")).containsText("self.swap(nums, i, last)");
            keys.press("ArrowLeft");
            assertThat(headline(page)).hasText("Printed swap 0 2");
            keys.press("Shift+ArrowUp");
            assertThat(headline(page)).hasText("swap returns None");
            clickLine(page, 6);
            keys.press("Shift+ArrowRight");
            assertThat(headline(page)).hasText("Back in single_number");
            keys.press("End");
            assertThat(page.locator("#step .outcome pre")).hasText(new String[] {"2", "1"});

            visit.paste(WRONG.replace("nums[0]", "nums[-1]"));
            assertThat(page.locator("[data-mark]")).hasCount(0);
            visit.button("Record again").click();
            assertThat(headline(page)).hasText("single_number starts");
            keys.press("End");
            assertThat(page.locator("#step .outcome pre")).hasText(new String[] {"2", "2"});
        }
    }

    @Tag("long")
    @Test
    void theSmallestFailingInputIsOneClickAwayEvenFromAStoredSubmission(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.openProblem("single-number")
                    .write("Python", WRONG)
                    .submit()
                    .page();
            page.locator("[data-step=smallest-input]").click();
            assertThat(headline(page)).hasText("single_number starts");
            visit.button("Step forward").click();
            assertThat(page.locator("[data-mark]")).containsText("for i in");
            visit.button("Edit my code").click();
            assertThat(visit.editor()).isFocused();
            assertThat(page.locator("#submit")).isVisible();

            page.getByLabel("C++").check();
            assertThat(page.locator("[data-step=smallest-input]")).isHidden();
            assertThat(page.locator("#result .no-steps")).isVisible();

            visit.open("/submissions/" + page.locator("#result").getAttribute("data-id"));
            page.locator("[data-step=smallest-input]").click();
            assertThat(headline(page)).hasText("single_number starts");
        }
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource(Look.class)
    void everyKindOfPictureIsDrawnWithoutBarriers(Look look, Stage stage) {
        try (Visit visit = stage.visit(look)) {
            Page page = stepThrough(visit, "tree-depth", """
                    class Link:
                        def __init__(self, val, next): self.val, self.next = val, next
                    class Solution:
                        def tree_depth(self, root):
                            root.left.left = root
                            slow = Link(1, Link(2, None))
                            slow.next.next = fast = slow
                            seen, word, r, c = {"<b>": {1}}, "abc", 1, 2
                            grid = [[0] * 30 for _ in range(30)]
                            grid[r][c] = word[r]
                            return grid[30][0]
                    """, "root = [3,9,20]");
            page.keyboard().press("End");

            assertThat(headline(page)).containsText("IndexError");
            assertThat(page.locator("#step figcaption")).containsText(new String[] {
                "Tree with a cycle", "Linked list with a cycle", "word", "seen", "part of 30 × 30"
            });
            assertThat(page.locator("#step td.current")).hasText("b");
            assertThat(page.locator("#step .map-key")).hasText("\"<b>\"");
            visit.seeNoBarrier("an exception");
            visit.button("Step back").click();
            assertThat(headline(page)).hasText("grid[1][2] is now \"b\"");
            visit.seeNoBarrier("a change");
            visit.shown("Code");
            assertThat(visit.button("Step back")).isInViewport();
            visit.seeNoBarrier("the marked code");
        }
    }

    @Tag("long")
    @Test
    void aCutAndABadInputAndBrokenCodeEachGetASentence(Stage stage) {
        try (Visit visit = stage.visit().expectRefusals()) {
            String endless = "class Solution:\n    def tree_depth(self, root):\n        return self.tree_depth(root)\n";
            Page page = stepThrough(visit, "tree-depth", endless, "root = [1]");
            page.keyboard().press("End");
            assertThat(page.locator("#step .notice")).containsText("more than 100 deep");
            page.getByText("95 more calls").click();
            assertThat(page.locator("#step .stack-frame")).hasCount(100);

            stepThrough(visit, "tree-depth", endless, "root = seven");
            assertThat(page.locator("#step-notice")).containsText("can't use this input");
            stepThrough(visit, "tree-depth", "x = = 1\n", "root = [1]");
            assertThat(page.locator("#step-notice")).containsText("Line 1");
        }
    }

    @Test
    void aForgedRecordingStaysTextAndBreaksNothing(Stage stage) {
        String forged = """
                {"cut": "constructor", "answer": {}, "steps": [null, 7, {"depth": 1e9, "frames": "x", "heap": [null]},
                 {"depth": 1, "event": "return", "value": {"ref": {}}, "printed": {"toString": 1}},
                 {"depth": 1, "frames": {"0": {"name": "<img src=x>", "line": 999, "vars":
                   {"__proto__": {"ref": 1}, "this": {"ref": 9}, "m": {"ref": 2}, "n": {"ref": "x"}, "": []}}},
                  "heap": {"1": {"kind": "list", "size": -1, "items": [{"ref": 1}, null]},
                           "2": {"kind": "map", "items": [null, 3, [{"ref": 2}, {"ref": 2}]]},
                           "x": {"type": "T", "fields": {"next": {"ref": "x"}, "": {"ref": "x"}, "val": {"ref": "x"}}}}},
                 {"depth": 1, "heap": {"1": {"kind": "map", "items": [[1]]}, "2": {"kind": "set"}, "x": 0}},
                 {"depth": 1, "event": "throw", "value": {"text": "<img src=x>"}}]}""";
        try (Visit visit = stage.visit()) {
            visit.page().route("**/recordings", route -> route.fulfill(new Route.FulfillOptions().setBody(forged)));
            Page page = stepThrough(visit, "tree-depth", "pass\n", "root = [1]");
            for (int i = 0; i < 6; i++) {
                page.keyboard().press("ArrowRight");
                assertThat(page.locator("#step img").count()).isZero();
            }
            assertThat(headline(page)).hasText("<img src=x>");
        }
    }
}
