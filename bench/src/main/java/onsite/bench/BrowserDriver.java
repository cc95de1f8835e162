package onsite.bench;

import static java.util.Objects.requireNonNull;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import onsite.exercise.Language;

/// Drives a real browser like a candidate, and measures latency inside the page.
final class BrowserDriver implements AutoCloseable {
    private static final double WAIT_MILLIS = 120_000;

    /// Measures the time from the keystroke that submits to the frame that shows the verdict.
    private static final String WATCH = """
            (millisMax) => {
              const before = document.getElementById("result").dataset.id;
              window.seen = new Promise((resolve) => {
                let submitted = 0;
                addEventListener("keydown", (event) => {
                  if (event.key === "Enter") submitted = event.timeStamp;
                }, { capture: true });
                const observer = new MutationObserver(() => {
                  const result = document.getElementById("result");
                  const isNew = !result.hidden && result.dataset.id !== before;
                  const shown = isNew ? result : document.querySelector("#passed:not([hidden])");
                  const verdict = shown?.querySelector(".verdict:not(.v-wait)");
                  if (!verdict) return;
                  observer.disconnect();
                  const label = verdict.textContent.trim();
                  requestAnimationFrame(() => setTimeout(() => {
                    resolve({ label, millis: performance.now() - submitted });
                  }));
                });
                observer.observe(document.getElementById("panel-result"), {
                  subtree: true, childList: true, attributes: true,
                });
                setTimeout(() => resolve({ label: "no verdict" }), millisMax);
              });
            }
            """;

    private final Playwright playwright;
    private final Browser browser;
    private final BrowserContext context;
    private final Page page;
    private final String address;
    private String opened = "";

    BrowserDriver(String address) {
        Path chromium = chromium();
        this.address = address;
        this.playwright = Playwright.create(
                new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
        this.browser = playwright
                .chromium()
                .launch(new BrowserType.LaunchOptions()
                        .setExecutablePath(chromium)
                        .setArgs(List.of("--no-sandbox", "--disable-gpu")));
        this.context = browser.newContext();
        context.grantPermissions(List.of("clipboard-read", "clipboard-write"));
        this.page = context.newPage();
        page.setDefaultTimeout(WAIT_MILLIS);
    }

    private static Path chromium() {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .flatMap(folder -> Stream.of("chromium", "chromium-browser", "google-chrome", "chromium-headless-shell")
                        .map(name -> Path.of(folder, name)))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() ->
                        new IllegalStateException("No Chromium is on PATH: install it (apt-get install chromium)."));
    }

    /// Pastes code into a problem's editor, and waits until the page has saved it.
    void write(String problem, Language language, String source) {
        if (!problem.equals(opened)) {
            page.navigate(address + "/problems/" + problem + "?language=" + language.id());
            page.locator(".cm-content").waitFor();
            opened = problem;
        }
        page.getByLabel(language.label(), new Page.GetByLabelOptions().setExact(true))
                .check();
        page.evaluate("text => navigator.clipboard.writeText(text)", source);
        page.locator(".cm-content").click();
        page.keyboard().press("Control+a");
        page.waitForResponse(
                response -> response.request().method().equals("PUT") && response.ok(),
                () -> page.keyboard().press("Control+v"));
        page.evaluate(WATCH, WAIT_MILLIS);
    }

    /// Opens a page.
    ///
    /// @return milliseconds until it has loaded
    double open(String path) {
        long began = System.nanoTime();
        page.navigate(address + path);
        opened = "";
        return Samples.millisSince(began);
    }

    /// Loads an earlier submission of any type into its editor, and submits it again.
    ///
    /// @return milliseconds until the verdict is on the screen
    double resubmit(String id) throws IOException {
        var _ = open("/submissions/" + id);
        page.locator("#load").click();
        page.locator(".cm-content").first().click();
        page.evaluate(WATCH, WAIT_MILLIS);
        page.keyboard().press("Control+Shift+Enter");
        Map<?, ?> seen = requireNonNull((Map<?, ?>) page.evaluate("() => window.seen"));
        if (seen.get("millis") instanceof Number millis) {
            return millis.doubleValue();
        }
        throw new IOException("submitting " + id + " again got no verdict");
    }

    /// Submits the code from [#write].
    ///
    /// @return milliseconds until the verdict is on the screen
    /// @throws IOException unless it's accepted
    double submit() throws IOException {
        page.keyboard().press("Control+Shift+Enter");
        Map<?, ?> seen = requireNonNull((Map<?, ?>) page.evaluate("() => window.seen"));
        if ("Accepted".equals(seen.get("label")) && seen.get("millis") instanceof Number millis) {
            page.locator("#result").waitFor(); // the follow-up
            return millis.doubleValue();
        }
        throw new IOException("the solution of " + opened + " got " + seen.get("label"));
    }

    @Override
    public void close() {
        context.close();
        browser.close();
        playwright.close();
    }
}
