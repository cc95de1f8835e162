package onsite.browser;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.systems.run.RunningSystem;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/// One browser and one server for all tests of a process; each test opens visits of its own.
///
/// A test that is extended with this class takes a `Stage` as a parameter.
public final class Stage implements ParameterResolver, AutoCloseable {
    private static final double WAIT_MILLIS = 60_000;
    private static final List<String> FLAGS = List.of(
            "--no-sandbox",
            "--disable-gpu",
            "--disable-quic",
            "--no-first-run",
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-sync",
            // a host that browsers don't trust as they trust localhost
            "--host-resolver-rules=MAP onsite.test 127.0.0.1",
            // a microphone that beeps
            "--use-fake-device-for-media-stream",
            "--use-fake-ui-for-media-stream");

    private final Optional<Props> props;

    /// What stands on the stage.
    private record Props(Onsite onsite, Playwright playwright, Browser browser) {}

    /// For JUnit, which asks an empty stage for the one that all tests share.
    public Stage() {
        this.props = Optional.empty();
    }

    private Stage(Props props) {
        this.props = Optional.of(props);
    }

    private static Stage set() {
        PlaywrightAssertions.setDefaultAssertionTimeout(WAIT_MILLIS);
        Onsite onsite;
        try {
            onsite = Onsite.shared(Files.createTempDirectory("onsite-browser"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Stage(new Props(onsite, Shared.PLAYWRIGHT, Shared.BROWSER));
    }

    /// Both end with this process.
    private static final class Shared {
        static final Playwright PLAYWRIGHT = Playwright.create(
                new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
        static final Browser BROWSER = PLAYWRIGHT
                .chromium()
                .launch(new BrowserType.LaunchOptions()
                        .setExecutablePath(chromium())
                        .setArgs(FLAGS));
    }

    /// The headless shell opens a window in a fraction of the time.
    private static Path chromium() {
        return Stream.of("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome")
                .flatMap(name -> Stream.of(System.getenv("PATH").split(File.pathSeparator))
                        .map(folder -> Path.of(folder, name)))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() ->
                        new IllegalStateException("No Chromium is on PATH: install it (apt-get install chromium)."));
    }

    /// A wide window.
    Visit visit() {
        return visit(Look.WIDE);
    }

    Visit visit(Look look) {
        Props set = props.orElseThrow();
        return new Visit(set.browser(), set.onsite().address(), look);
    }

    /// To a program of the test's own, which it may stop.
    Visit visit(Onsite onsite) {
        return visit(onsite, Look.WIDE);
    }

    Visit visit(Onsite onsite, Look look) {
        return new Visit(props.orElseThrow().browser(), onsite.address(), look);
    }

    /// Of the program that all tests share.
    String address() {
        return props.orElseThrow().onsite().address();
    }

    Visit visit(Cable through) {
        return new Visit(props.orElseThrow().browser(), through.address(), Look.WIDE);
    }

    /// Another browser, whose microphone plays a file from its start whenever a page opens it.
    Browser browserHearing(Path wav) {
        String microphone = "--use-file-for-fake-audio-capture=" + wav + "%noloop";
        return props.orElseThrow()
                .playwright()
                .chromium()
                .launch(new BrowserType.LaunchOptions()
                        .setExecutablePath(chromium())
                        .setArgs(Stream.concat(FLAGS.stream(), Stream.of(microphone))
                                .toList()));
    }

    /// To a running system.
    Visit visit(RunningSystem system) {
        return new Visit(props.orElseThrow().browser(), system.address(), Look.WIDE);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Stage.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return context.getRoot()
                .getStore(ExtensionContext.Namespace.GLOBAL)
                .computeIfAbsent(Stage.class, key -> Stage.set(), Stage.class);
    }

    @Override
    public void close() {
        props.ifPresent(set -> set.onsite().close());
    }
}
