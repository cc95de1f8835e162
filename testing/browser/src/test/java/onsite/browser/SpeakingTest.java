package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// A spoken round, from the microphone through the real Whisper to the debrief.
@ExtendWith(Stage.class)
@Tag("long")
final class SpeakingTest {
    private static final Path MODELS =
            Path.of("../../target/models").toAbsolutePath().normalize();
    private static final String VOICES = """
            window.heard = [];
            window.SpeechSynthesisUtterance = class { constructor(text) { this.text = text; } };
            speechSynthesis.getVoices = () => [
                {name: "Remote", lang: "en-US", localService: false, default: true},
                {name: "Local", lang: "en-US", localService: true}];
            speechSynthesis.speak = (words) => heard.push(`${words.voice.name}: ${words.text}`);
            """;

    @TempDir
    private Path home;

    private static Page begin(Visit visit) {
        Page page = visit.open("/interview/two-sum").page();
        page.locator("main form button.primary").click();
        assertThat(visit.editor()).isVisible();
        return page;
    }

    /// The page sends two pieces a second.
    private static void speakFor(Page page, int seconds) {
        for (int i = 0; i < 2 * seconds; i++) {
            page.waitForResponse(Pattern.compile("/sound\\?"), () -> {});
        }
    }

    @Test
    void theDebriefShowsWhatWasSaidBeforeAndAfterAReload(Stage stage) throws Exception {
        Assertions.assertThat(MODELS.resolve("hearing"))
                .as("./check install fetches it")
                .isDirectory();
        Files.createSymbolicLink(home.resolve("models"), MODELS);
        Path wav = home.resolve("voice.wav");
        String words = "flite=voice=slt:text=I would use dynamic programming for this problem.";
        Process ffmpeg = new ProcessBuilder(
                        "ffmpeg",
                        "-v",
                        "error",
                        "-f",
                        "lavfi",
                        "-i",
                        words,
                        "-af",
                        "adelay=1500,apad=pad_dur=1",
                        wav.toString())
                .inheritIO()
                .start();
        Assertions.assertThat(ffmpeg.waitFor()).isZero();
        try (Onsite onsite = Onsite.start(home);
                Browser browser = stage.browserHearing(wav);
                Visit visit = new Visit(browser, onsite.address(), Look.WIDE).expectRefusals()) {
            Page page = begin(visit);
            visit.button("Record").press("Enter");
            speakFor(page, 7);
            page.reload();
            assertThat(visit.button("Stop recording")).isVisible();
            speakFor(page, 6);
            visit.write("Python", "# a note\nseen = {}\n");
            speakFor(page, 1);
            visit.seeNoBarrier("a round that is being recorded");
            visit.endRound();
            page.locator(".guesses button").first().click();

            assertThat(page.locator("#heard"))
                    .containsText(
                            "Read the transcript", new LocatorAssertions.ContainsTextOptions().setTimeout(300_000));
            assertThat(page.locator("#heard")).not().containsText("You coded before you said anything");
            page.getByText("Read the transcript").click();
            assertThat(page.locator("[data-kind=said]"))
                    .containsText(new String[] {"dynamic programming", "dynamic programming"});
            assertThat(page.locator("[data-kind=said]")).hasCount(2);
            visit.seeNoBarrier("a transcript");
            page.getByText("Delete this transcript").click();
            visit.button("Delete it for good").click();
            assertThat(page.locator(".empty")).containsText("You have no transcripts");
        }
    }

    @Test
    void withoutTheModelOnlyALocalVoiceReadsAloud(Stage stage) {
        try (Visit visit = stage.visit()) {
            visit.page().addInitScript(VOICES);
            Page page = begin(visit);
            visit.button("Record").click();
            assertThat(page.locator("#voice-state")).containsText("Recording needs the speech model");

            page.getByLabel("Read aloud").check();
            page.waitForFunction("() => heard.length === 1");
            visit.button("Get a hint").click();
            page.waitForFunction("() => heard.length === 2");

            Assertions.assertThat((List<?>) page.evaluate("heard"))
                    .doesNotHaveDuplicates()
                    .allMatch(line -> String.valueOf(line).matches("(?s)Local: .{10,}"));
        }
    }
}
