package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.SelectOption;
import java.net.URI;
import java.util.List;
import java.util.function.Function;

/// Every place where people write something that Onsite keeps as a draft.
enum WritingPlace {
    CODE("", ".cm-content", at("/problems/power-of-two")),
    WHITEBOARD("drawing-", "#drawing", WritingPlace::designing),
    SIMULATOR("drawing-", "#drawing", at("/simulator")),
    API("api-", "#api", WritingPlace::designing),
    TABLES("data-", "#data", WritingPlace::designing),
    ESTIMATE(WritingPlace.FIELD_ID, ".sums textarea", WritingPlace::estimating),
    ANSWER("notes-", "#notes", WritingPlace::answering),
    NOTE("note-form-", "#note-text", at("/notes/problem/trie")),
    LIST("list-form-", "#list-text", at("/lists")),
    STORY("story-form-", "#action", at("/stories/new")),
    CARD("card-form-", "#answer", at("/cards")),
    OFFER("offer-form-", "#company", at("/offers/new")),
    PAY("pay-form-", "#pay-form [name=source]", at("/pay")),
    APPLICATION("application-form-", "#notes", WritingPlace::applying),
    EMAIL("sent-", "#text", visit -> applying(visit) + "/write/status"),
    CACHE_PATTERN("attempt-", "#code", at("/systems/distributed-cache/patterns/counter")),
    REPAIR("repair-", "details[open] > textarea", WritingPlace::repairing),
    POSTMORTEM("postmortem-form-", "#write-cause", WritingPlace::afterAShift);

    /// Stands for a prefix that depends on the exercise.
    private static final String FIELD_ID = "*";

    private final String prefix;
    private final String field;

    @SuppressWarnings("ImmutableEnumChecker") // none has state
    private final Function<Visit, String> setUp;

    /// @param prefix of the ids in `conflict.jte`
    WritingPlace(String prefix, String field, Function<Visit, String> setUp) {
        this.prefix = prefix;
        this.field = field;
        this.setUp = setUp;
    }

    /// @return the path of its page
    String setUp(Visit visit) {
        return setUp.apply(visit);
    }

    /// @param name such as `saved` or `conflict`
    Locator part(Page page, String name) {
        return page.locator("#" + (prefix.equals(FIELD_ID) ? field(page).getAttribute("id") + "-" : prefix) + name);
    }

    private Locator field(Page page) {
        return page.locator(field).first();
    }

    /// Adds a word, key by key. On a board, it's the name of a new part.
    void write(Page page, String word) {
        if (this == WHITEBOARD || this == SIMULATOR) {
            page.locator("#board").press("Escape");
            page.locator("#board").press("n");
            page.keyboard().type(word + "\n");
            return;
        }
        field(page).evaluate("field => field.closest('details')?.setAttribute('open', '')");
        field(page).press("Control+End");
        page.keyboard().type(" " + word);
    }

    /// What the page shows. A part's name is also in its position and its arrows, which this leaves out.
    String text(Page page) {
        return switch (this) {
            case CODE -> field(page).innerText();
            case WHITEBOARD, SIMULATOR ->
                String.valueOf(new Whiteboard(page).parts().evaluateAll("all => all.map(it => it.dataset.component)"));
            default -> field(page).inputValue();
        };
    }

    private static Function<Visit, String> at(String path) {
        return _ -> path;
    }

    private static String path(Page page) {
        return URI.create(page.url()).getPath();
    }

    private static String designing(Visit visit) {
        return path(Whiteboard.inNewInterview(visit).page());
    }

    private static String estimating(Visit visit) {
        visit.open("/design/url-shortener")
                .page()
                .locator(".rounds button")
                .first()
                .click();
        visit.button("I know enough").click();
        assertThat(visit.button("Done estimating")).isVisible();
        return path(visit.page());
    }

    private static String answering(Visit visit) {
        Page page = visit.open("/mocks#other-rounds").page();
        page.locator("button[value=behavioral]").click();
        visit.button("Start the round").click();
        visit.button("Skip the introduction").click();
        assertThat(page.locator("#notes-help")).containsText("Enter sends");
        return path(page);
    }

    private static String repairing(Visit visit) {
        Page page =
                visit.open(visit.post("/reviews/changes", "language=python")).page();
        page.locator("tr.added .ln a").first().click();
        page.locator("#comment-text").fill("Is this right?");
        page.getByLabel("This blocks the merge").check();
        visit.button("Save the comment").click();
        page.getByText("Prove it with a fix").click();
        assertThat(visit.button("Test my fix")).isVisible();
        return path(page) + "?" + URI.create(page.url()).getRawQuery();
    }

    private static String afterAShift(Visit visit) {
        Page page = visit.open("/drill/every-other-customer").page();
        page.locator("button.primary").click();
        page.locator("#pain, h1:has-text('too busy')").waitFor();
        assumeTrue(page.locator("#pain").isVisible(), "this computer is too busy for a shop");
        page.locator("#acknowledge").click(); // a shift that ends before the pager rings has no postmortem
        page.locator("[data-opens=ending]").click();
        page.locator("#ending .primary").click();
        for (String question : List.of("#where", "#what", "#since")) {
            page.locator(question).selectOption(new SelectOption().setIndex(1));
        }
        page.locator(".naming .primary").click();
        assertThat(page.locator("#write-cause")).isVisible();
        return path(page);
    }

    private static String applying(Visit visit) {
        String board = visit.post("/applications", "company=Halden" + System.nanoTime());
        return "/applications/" + board.substring(board.indexOf('=') + 1);
    }
}
