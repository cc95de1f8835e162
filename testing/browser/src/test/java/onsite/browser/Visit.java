package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.PlaywrightException;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ReducedMotion;
import com.microsoft.playwright.options.RequestOptions;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jsoup.Jsoup;

/// One person's browser, with nothing remembered from before. What must never happen on any page is
/// checked at the end: an error in the console, a request to another host.
final class Visit implements AutoCloseable {
    /// The first run of a problem measures its accepted solutions, and a machine may be busy.
    private static final double VERDICT_MILLIS = 300_000;

    private static final double WAIT_MILLIS = 120_000;
    private static final String AXE = axe();
    private static final String VIOLATIONS = """
            async (options) => {
              await new Promise((drawn) => requestAnimationFrame(drawn)); // draws a new theme
              const found = await axe.run({ ...options, resultTypes: ["violations"] });
              return found.violations.map((rule) =>
                  rule.id + ": " + rule.nodes.map((node) => node.target.join(" ")).join(", "));
            }
            """;

    /// Playwright clicks on a new page faster than any person, often before its scripts have run.
    /// This makes it wait for them, so that no test depends on who is first.
    private static final String PATIENCE = """
            {
              const sheet = new CSSStyleSheet();
              sheet.replaceSync("* { pointer-events: none !important }");
              document.adoptedStyleSheets.push(sheet);
              window.allowClicks = () => sheet.replaceSync("");
              addEventListener("DOMContentLoaded", allowClicks);
            }
            """;

    private final BrowserContext context;
    private final Page page;
    private final String address;
    private final Look look;
    private final List<String> troubles = new ArrayList<>();
    private final Set<String> drafts = new HashSet<>();
    private boolean refusalsExpected;
    private boolean lossesExpected;

    Visit(Browser browser, String address, Look look) {
        this.address = address;
        this.look = look;
        this.context = browser.newContext(new Browser.NewContextOptions()
                .setViewportSize(look.width(), look.height())
                .setReducedMotion(ReducedMotion.REDUCE));
        context.grantPermissions(List.of("clipboard-read", "clipboard-write"));
        context.addInitScript(PATIENCE);
        this.page = context.newPage();
        // The first page waits for the judge to open, which trains its workers.
        page.setDefaultTimeout(WAIT_MILLIS);
        page.onConsoleMessage(message -> {
            if (message.type().equals("error") && !(refusalsExpected && refused(message.text()))) {
                troubles.add("console: " + message.text());
            }
        });
        context.onRequest(request -> {
            if (request.method().equals("PUT") && request.url().startsWith(address + "/drafts/")) {
                drafts.add(request.url());
            }
        });
        page.onPageError(error -> troubles.add("script: " + error));
        page.onRequest(request -> {
            boolean inside = request.url().startsWith("data:") || request.url().startsWith("blob:" + address);
            if (!inside && !request.url().startsWith(address + "/")) {
                troubles.add("request to another host: " + request.url());
            }
        });
    }

    private boolean refused(String text) {
        return text.startsWith("Failed to load resource")
                || (lossesExpected && text.startsWith("WebSocket connection to"));
    }

    private static String axe() {
        try (InputStream in = Visit.class.getResourceAsStream("/axe.min.js")) {
            if (in == null) {
                throw new IllegalStateException("axe.min.js is not on the class path");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Page page() {
        return page;
    }

    Visit open(String path) {
        page.navigate(address + path);
        return this;
    }

    /// What the server returns, without opening it.
    String get(String path) {
        return context.request().get(address + path).text();
    }

    /// Sends a form without a page.
    ///
    /// @return where it leads
    String post(String path, String fields) {
        RequestOptions form = RequestOptions.create()
                .setHeader("Content-Type", "application/x-www-form-urlencoded")
                .setHeader("Onsite-Page-Age", "0")
                .setData(fields)
                .setMaxRedirects(0);
        APIResponse response = context.request().post(address + path, form);
        assertThat(response.status()).as(response.text()).isEqualTo(303);
        return response.headers().getOrDefault("location", "");
    }

    /// Lets this test click on the current page while its scripts are still loading.
    Visit impatient() {
        page.evaluate("allowClicks()");
        return this;
    }

    /// The browser logs an answer of 4xx as an error; this test asks for one.
    Visit expectRefusals() {
        refusalsExpected = true;
        return this;
    }

    /// The test pulls this browser's [Cable].
    Visit expectLostConnections() {
        lossesExpected = true;
        return expectRefusals();
    }

    Locator button(String name) {
        return page.getByRole(
                AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    /// Ends an interview round, confirms it, and waits for the debrief.
    Visit endRound() {
        button("End the round").click();
        page.locator("#ending form[action$='/end'] button").click();
        assertThat(page.locator("#outcome")).isVisible();
        return this;
    }

    /// Hands the debrief's request to a chat that passes the check, and pastes its reply.
    Visit pasteDebrief(String reply) {
        String request = requireNonNull(page.locator("#request").textContent());
        page.getByLabel("Paste the chat's whole reply")
                .fill(reply + "\n" + ScriptedModel.check(request) + ScriptedModel.end(request));
        button("Show the debrief").click();
        assertThat(page.locator("#debrief-text")).isVisible();
        return this;
    }

    Locator tab(String name) {
        return page.getByRole(
                AriaRole.TAB, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    Locator editor() {
        return page.locator(".cm-content");
    }

    /// Opens a problem and waits until its editor is there.
    Visit openProblem(String slug) {
        open("/problems/" + slug);
        shown("Code");
        assertThat(editor()).isVisible();
        return this;
    }

    /// On a phone one part of the workbench is shown at a time.
    Visit shown(String part) {
        if (look == Look.PHONE) {
            tab(part).first().click();
        }
        return this;
    }

    /// Puts text into the editor as a person does who has it on the clipboard.
    Visit write(String language, String source) {
        assertThat(editor()).isVisible(); // before that, the page chooses the language
        page.getByLabel(language, new Page.GetByLabelOptions().setExact(true)).check();
        return paste(source);
    }

    /// Replaces what the editor shows.
    Visit paste(String source) {
        page.evaluate("text => navigator.clipboard.writeText(text)", source);
        editor().click();
        page.keyboard().press("Control+a");
        page.keyboard().press("Control+v");
        return this;
    }

    Visit submit() {
        page.keyboard().press("Control+Shift+Enter");
        return this;
    }

    /// The verdict of what was run last.
    Locator verdict() {
        return page.locator("#result .verdict-line .verdict");
    }

    Visit seeVerdict(String label) {
        assertThat(page.locator("#progress"))
                .isHidden(new LocatorAssertions.IsHiddenOptions().setTimeout(VERDICT_MILLIS));
        assertThat(verdict()).hasText(Pattern.compile("^\\s*" + label + "\\s*$"));
        return this;
    }

    /// Axe finds no violations on the current page, in the light theme or the dark one.
    void seeNoBarrier(String where) {
        if (requireNonNull(page.evaluate("'axe' in window")).equals(false)) {
            page.evaluate(AXE + ";0");
        }
        seeNoViolation(Map.of(), where + ", light");
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
        seeNoViolation(Map.of("runOnly", List.of("color-contrast", "link-in-text-block")), where + ", dark");
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.LIGHT));
    }

    private void seeNoViolation(Map<String, ?> options, String where) {
        assertThat((List<?>) page.evaluate(VIOLATIONS, options))
                .as("barriers on %s, %s", where, look)
                .isEmpty();
    }

    @Override
    public void close() {
        context.pages().forEach(Page::close);
        drafts.forEach(this::discard);
        context.close();
        assertThat(troubles).isEmpty();
    }

    /// The next test shares this server, and expects empty forms and the simulator's first design.
    private void discard(String draft) {
        try {
            String source = draft.endsWith("/simulator") ? firstDesign() : "";
            context.request().put(draft, RequestOptions.create().setData(Map.of("source", source)));
        } catch (PlaywrightException _) {
            // The test has stopped its own server.
        }
    }

    private String firstDesign() {
        return Jsoup.parse(get("/simulator")).select("[data-starter]").attr("data-starter");
    }
}
