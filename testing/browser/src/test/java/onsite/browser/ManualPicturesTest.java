package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.BoundingBox;
import com.microsoft.playwright.options.Clip;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Takes the pictures of the README and the manual, into `target/pictures`. Run it with `scripts/pictures.sh`.
@ExtendWith(Stage.class)
@Tag("benchmark")
final class ManualPicturesTest {
    private static final Path FOLDER = Path.of("target/pictures");
    private static final int BYTES_MAX = 200_000;
    private static final int MARGIN = 12;

    /// Twice the width that the README shows, so that its pictures stay sharp.
    private static final double PART_PIXELS = 840;

    /// Forgets that an interval can lie inside the one before it.
    private static final String MERGE = """
            class Solution:
                def merge(self, intervals):
                    merged = []
                    for start, end in sorted(intervals):
                        if merged and start <= merged[-1][1]:
                            merged[-1][1] = end
                        else:
                            merged.append([start, end])
                    return merged""";

    /// Stops one node early.
    private static final String REVERSE = """
            class Solution:
                def reverse_list(self, head):
                    prev, node = None, head
                    while node.next:
                        after = node.next
                        node.next = prev
                        prev, node = node, after
                    return prev""";

    /// Each call is atomic, but the two together aren't.
    private static final String COUNTER = """
            import java.util.concurrent.atomic.AtomicInteger;

            final class HitCounter {
                private final AtomicInteger hits = new AtomicInteger();

                void hit() {
                    int seen = hits.get();
                    hits.set(seen + 1);
                }

                int total() {
                    return hits.get();
                }
            }""";

    /// True to the round in [#debrief].
    private static final String DEBRIEF = """
            Grade: no

            You had the right plan and ended with correct code, but you left the testing to the judge.

            ## Keep doing this

            You named the technique before you coded: "two pointers, one to read and one to write" [1]. You also \
            said why it works: "duplicates are next to each other" [1].

            ## Trace one input before you submit

            Your first version compares `nums[0]` with `nums[write - 1]`. While `write` is 0, that's the last \
            element, so `[1]` comes back empty. Next time, say:

            > Let me try the smallest input first. With one element, write is 0, so I need a guard here.

            Level: junior
            Weaknesses: testing""";

    /// The database is sized for the requests that miss the cache.
    private static String feedDesign(long size) {
        return """
                entry: feed
                components:
                  feed:
                    kind: service
                    machines: %d
                    calls: [{to: cache, for: feed}, {to: posts, for: post}, {to: fanout, for: post, wait: false}]
                  cache: {kind: cache, machines: %d, assume: {hits: 90%%}, misses: [posts]}
                  fanout: {kind: worker, machines: %d, calls: [posts]}
                  posts: {kind: database, machines: %d}
                """.formatted(7 * size, 3 * size, 2 * size, size);
    }

    @Test
    void everyPictureIsTaken(@TempDir Path home, Stage stage) throws IOException {
        Files.createDirectories(FOLDER);
        try (Onsite onsite = Onsite.withAllContent(home);
                Visit visit = stage.visit(onsite)) {
            plan(visit);
            smallestInput(visit);
            debugger(visit);
            threads(visit);
            design(visit);
            debrief(visit);
        }
    }

    private static void plan(Visit visit) throws IOException {
        Page page = resize(visit, 1100, 720).open("/welcome").page();
        for (String answer : new String[] {"Google", "An onsite", "In a month", "Senior", "2 hours", "Python"}) {
            visit.button(answer).click();
        }
        assertThat(page.locator(".countdown")).containsText("to Google");
        visit.open("/plan");
        saveWindow(page, "plan");
        resize(visit, 1100, 960)
                .open("/today")
                .page()
                .locator("#next-interview")
                .click();
        assertThat(page.locator("#problems")).isVisible();
        saveWindow(page, "interview");
    }

    private static void smallestInput(Visit visit) throws IOException {
        Page page = resize(visit, 1040, 1900).openProblem("merge-intervals").page();
        visit.write("Python", MERGE).submit().seeVerdict("Wrong Answer");
        assertThat(page.locator("#evidence > section:has(#smallest-input) figcaption"))
                .hasCount(3);
        saveParts(page, "smallest-input", "#result .verdict-line", "#evidence > section:has(#smallest-input)");
    }

    private static void debugger(Visit visit) throws IOException {
        Page page = resize(visit, 1100, 1000).openProblem("reverse-list").page();
        visit.write("Python", REVERSE).tab("Your input").click();
        page.locator("#input").fill("head = [1,2,3,4]");
        page.locator("[data-step=input]").click();
        assertThat(page.locator("#step h2")).hasText("reverse_list starts");
        page.keyboard().press("End");
        for (int i = 0; i < 6; i++) {
            visit.button("Step back").click();
        }
        resize(visit, 570, 646); // a narrow window puts the controls right below the diagram
        BoundingBox bar = requireNonNull(page.locator("#step-bar").boundingBox());
        double top = requireNonNull(page.locator("#step header").boundingBox()).y - MARGIN;
        save(page, "debugger", new Clip(0, top, bar.width, bar.y + bar.height - top), PART_PIXELS / bar.width);
    }

    private static void threads(Visit visit) throws IOException {
        Page page = resize(visit, 1040, 1200).open("/kata/hit-counter").page();
        visit.write("Java", COUNTER).submit().seeVerdict("Lost update");
        saveParts(page, "threads", "#result .verdict-line", "#result .threads");
    }

    private static void design(Visit visit) throws IOException {
        Page page = resize(visit, 1280, 800).open("/design/news-feed").page();
        page.getByLabel("Start as Senior").click();
        SystemDesignTest.lookUp(page, "people");
        SystemDesignTest.lookUp(page, "feeds");
        assertThat(page.locator("#confirmed li")).hasCount(2);
        // The interview draws its numbers anew each time.
        long millions = millions(page.locator("#confirmed li").first().innerText());
        long feeds = Math.round(number(page.locator("#confirmed li").last().innerText()));
        SystemDesignTest.lookUp(page, "peak");
        visit.button("I know enough").click();

        page.getByLabel("Requests at peak").fill(millions + "M × " + feeds + " ÷ 86,400 × 3");
        assertThat(page.locator("#sum-requests")).containsText("/s");
        page.getByLabel("Storage for 5 years").fill(millions + "M ÷ 5 × 1 KB × 365 × 5");
        assertThat(page.locator("#sum-storage")).containsText("B");
        visit.button("Done estimating").click();
        assertThat(visit.button("Done designing")).isVisible();
        page.waitForLoadState();

        long size = Math.ceilDiv(millions * feeds, 200);
        page.getByText("Your design as text").click();
        page.locator("#drawing").fill(feedDesign(size));
        assertThat(page.locator(".needs .good")).hasCount(3);
        new Whiteboard(page).saved();
        page.reload();
        new Whiteboard(page).saved();
        assertThat(page.getByLabel("Hands-free")).isVisible();
        saveWindow(page, "whiteboard");

        visit.button("Done designing").click();
        visit.button("That's right, run it").click();
        assertThat(page.locator(".diving h2")).containsText("The cache dies");
        page.getByLabel("How many requests fail?").fill("1");
        page.getByLabel("What's the p99 now?").fill("150");
        visit.button("Run it").click();
        assertThat(page.locator("#result")).hasText("Objective missed");
        resize(visit, 1380, 1900);
        saveParts(page, "design", ".diving .result-head", ".diving .two");
    }

    private static void debrief(Visit visit) throws IOException {
        Page page = resize(visit, 1100, 1000)
                .open("/interview/remove-duplicates-sorted")
                .page();
        visit.button("Start the round").click();
        page.locator("#clarify summary").click();
        page.locator("#clarify button[aria-label^='Ask: ']").first().click();
        assertThat(page.locator("#reply-1")).isVisible();
        visit.button("Next stage").click();
        assertThat(page.locator(".road li[aria-current=step]")).containsText("Think");
        say(
                page,
                "#own-question",
                "I'll use two pointers, one to read and one to write. That's O(n) time and O(1) space.");
        say(page, "#own-question", "The array is sorted, so duplicates are next to each other.");
        String solution = Onsite.submission("remove-duplicates-sorted", "accepted", "solution.py");
        visit.write("Python", solution.replace("write == 0 or num != nums[write - 1]", "num != nums[write - 1]"));
        page.locator("#submit").click();
        assertThat(page.locator("#runs .verdict").first()).containsText("Wrong Answer");
        visit.paste(solution);
        page.locator("#submit").click();
        assertThat(page.locator("#runs .verdict").first()).containsText("Accepted");
        visit.endRound();
        visit.pasteDebrief(DEBRIEF);
        assertThat(page.locator("#debrief-text a[href^='#line-']")).hasCount(2);
        resize(visit, 1100, 900);
        saveWindow(page, "debrief");
    }

    private static Visit resize(Visit visit, int width, int height) {
        visit.page().setViewportSize(width, height);
        return visit;
    }

    private static long millions(String fact) {
        return Math.round(number(fact) * (fact.contains("billion") ? 1000 : 1));
    }

    private static double number(String fact) {
        return Double.parseDouble(fact.replaceAll("[^\\d.]", ""));
    }

    private static void say(Page page, String field, String words) {
        assertThat(page.locator(field)).isVisible();
        page.waitForLoadState();
        page.locator(field).fill(words);
        page.locator(field).press("Enter");
        assertThat(page.locator("#talk-log .me").last()).containsText(words);
        assertThat(page.locator("form[data-busy]")).hasCount(0);
    }

    private static void saveWindow(Page page, String name) throws IOException {
        save(
                page,
                name,
                new Clip(0, 0, requireNonNull(page.viewportSize()).width, requireNonNull(page.viewportSize()).height),
                1);
    }

    /// Saves everything from the top of one element to the bottom of another, as wide as the latter.
    private static void saveParts(Page page, String name, String first, String last) throws IOException {
        double top = requireNonNull(page.locator(first).boundingBox()).y - MARGIN;
        BoundingBox end = requireNonNull(page.locator(last).boundingBox());
        var clip = new Clip(end.x - MARGIN, top, end.width + 2 * MARGIN, end.y + end.height + MARGIN - top);
        save(page, name, clip, PART_PIXELS / clip.width);
    }

    /// Asks Chromium directly, because Playwright can't scale a single screenshot.
    private static void save(Page page, String name, Clip area, double scale) throws IOException {
        page.mouse().move(0, 0);
        var clip = new JsonObject();
        clip.addProperty("x", area.x);
        clip.addProperty("y", area.y);
        clip.addProperty("width", area.width);
        clip.addProperty("height", area.height);
        clip.addProperty("scale", scale);
        var options = new JsonObject();
        options.add("clip", clip);
        JsonObject shot = page.context().newCDPSession(page).send("Page.captureScreenshot", options);
        byte[] png = Base64.getDecoder().decode(shot.get("data").getAsString());
        Files.write(FOLDER.resolve(name + ".png"), png);
        assertThat(png.length).as("bytes of %s", name).isLessThan(BYTES_MAX);
    }
}
