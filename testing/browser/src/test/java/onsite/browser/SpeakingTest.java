package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// A spoken round, from the microphone through the real Whisper to the debrief.
@ExtendWith(Stage.class)
final class SpeakingTest {
    private static final Path MODELS =
            Path.of("../../target/models").toAbsolutePath().normalize();
    private static final String VOICES = """
            window.heard = [];
            window.SpeechSynthesisUtterance = class { constructor(text) { this.text = text; } };
            speechSynthesis.getVoices = () => [
                {name: "Remote", lang: "en-US", localService: false, default: true},
                {name: "Local", lang: "en-US", localService: true}];
            const state = {speaking: false};
            Object.defineProperty(speechSynthesis, "speaking", {get: () => state.speaking});
            speechSynthesis.cancel = () => { state.speaking = false; window.echo?.stop(); };
            speechSynthesis.speak = (words) => {
                heard.push(`${words.voice.name}: ${words.text}`);
                state.speaking = Boolean(window.talksOn);
                if (!state.speaking) words.onend();
            };
            """;

    /// Plays a clip on demand, which Chromium's own fake microphone can't.
    private static final String MICROPHONE = """
            navigator.mediaDevices.getUserMedia = async () => {
                const audio = new AudioContext();
                const microphone = audio.createMediaStreamDestination();
                const silence = new ConstantSourceNode(audio, {offset: 0});
                silence.connect(microphone);
                silence.start();
                window.play = async (wav, gain, loop) => {
                    await audio.resume();
                    const bytes = Uint8Array.from(atob(wav), (each) => each.charCodeAt(0));
                    const buffer = await audio.decodeAudioData(bytes.buffer);
                    const source = new AudioBufferSourceNode(audio, {buffer, loop});
                    source.connect(new GainNode(audio, {gain})).connect(microphone);
                    source.start();
                    return loop ? source : new Promise((done) => (source.onended = () => done()));
                };
                return microphone.stream;
            };
            """;

    private static final LocatorAssertions.ContainsTextOptions TRANSCRIBED =
            new LocatorAssertions.ContainsTextOptions().setTimeout(120_000);

    @TempDir
    private Path home;

    private static Page begin(Visit visit) {
        Page page = visit.open("/interview/two-sum").page();
        page.locator("main form button.primary").click();
        assertThat(visit.editor()).isVisible();
        return page;
    }

    /// The page sends about three pieces a second.
    private static void speakFor(Page page, int seconds) {
        for (int i = 0; i < 10 * seconds / 3; i++) {
            page.waitForResponse(Pattern.compile("/sound\\?"), () -> {});
        }
    }

    private void installModels() throws IOException {
        Assertions.assertThat(MODELS.resolve("hearing"))
                .as("./check install fetches it")
                .isDirectory();
        Files.createSymbolicLink(home.resolve("models"), MODELS);
    }

    private Path synthesize(String words, String filter) throws Exception {
        Path wav = home.resolve("voice.wav");
        Process ffmpeg = new ProcessBuilder(
                        "ffmpeg",
                        "-y",
                        "-v",
                        "error",
                        "-f",
                        "lavfi",
                        "-i",
                        "flite=voice=slt:text=" + words,
                        "-af",
                        filter,
                        wav.toString())
                .inheritIO()
                .start();
        Assertions.assertThat(ffmpeg.waitFor()).isZero();
        return wav;
    }

    private String clip(String words) throws Exception {
        return Base64.getEncoder().encodeToString(Files.readAllBytes(synthesize(words, "anull")));
    }

    private void say(Page page, String words) throws Exception {
        page.evaluate("wav => play(wav, 1, false)", clip(words));
    }

    @Test
    void aVoiceInterruptsTheInterviewerAndEachTurnCountsOnce(Stage stage) throws Exception {
        installModels();
        try (Onsite onsite = Onsite.start(home);
                Browser browser = stage.browserHearing(synthesize("Unused", "anull"));
                Visit visit = new Visit(browser, onsite.address(), Look.WIDE).expectRefusals()) {
            visit.page().addInitScript(VOICES + MICROPHONE);
            Page page = begin(visit);
            page.evaluate("window.talksOn = true"); // on this page only
            Locator mine = page.locator("#talk-log .me[id]");
            page.getByLabel("Hands-free").check();
            page.waitForFunction("() => speechSynthesis.speaking");
            page.evaluate(
                    "async (wav) => { window.echo = await play(wav, 0.02, true); }",
                    clip("Yellow bananas are on sale."));
            visit.editor().click();
            speakFor(page, 4);

            say(page, "One more question. Can the array contain duplicates?");
            page.waitForFunction("() => !speechSynthesis.speaking");
            page.evaluate("window.talksOn = false; heard.length = 0");
            page.waitForRequest(
                    request -> request.url().endsWith("/observe")
                            && String.valueOf(request.postData()).contains("quiet=yes"),
                    new Page.WaitForRequestOptions().setTimeout(120_000),
                    () -> {});
            assertThat(mine).containsText("duplicates");
            assertThat(mine).not().containsText("bananas");
            assertThat(visit.editor()).isFocused();

            visit.button("Correct that").click();
            page.getByLabel("What you said").fill("Can the values be negative?");
            visit.button("Replace").click();
            assertThat(mine).containsText("negative");
            visit.button("Ask me a question").click();
            page.waitForFunction("() => heard.length > 0");

            say(page, "I would use dynamic programming for this problem.");
            speakFor(page, 1);
            page.reload();
            assertThat(mine.last()).containsText("dynamic programming", TRANSCRIBED);
            assertThat(mine).hasCount(2);

            visit.editor().click();
            say(page, "The second example is wrong.");
            speakFor(page, 1);
            String round = page.url().replaceFirst(".*/", "");
            visit.endRound();
            visit.open("/transcripts/" + round);
            assertThat(page.locator("#heard")).containsText("second example", TRANSCRIBED);
            visit.open("/read/round/" + round + "/friend");
            Assertions.assertThat(String.join(" ", page.locator(".me .asks").allTextContents()))
                    .containsOnlyOnce("dynamic programming")
                    .containsOnlyOnce("second example");
        }
    }

    @Test
    @Tag("long")
    void theDebriefShowsWhatWasSaidBeforeAndAfterAReload(Stage stage) throws Exception {
        installModels();
        Path wav = synthesize("I would use dynamic programming for this problem.", "adelay=1500,apad=pad_dur=1");
        try (Onsite onsite = Onsite.start(home);
                Browser browser = stage.browserHearing(wav);
                Visit visit = new Visit(browser, onsite.address(), Look.WIDE).expectRefusals()) {
            Page page = begin(visit);
            page.getByLabel("Hands-free").press("Space");
            speakFor(page, 7);
            page.reload();
            assertThat(page.getByLabel("Hands-free")).isChecked();
            speakFor(page, 6);
            visit.write("Python", "# a note\nseen = {}\n");
            speakFor(page, 1);
            visit.seeNoBarrier("a round that is being recorded");
            visit.endRound();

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
    @Tag("long")
    void withoutTheModelOnlyALocalVoiceReadsAloud(Stage stage) {
        try (Visit visit = stage.visit()) {
            visit.page().addInitScript(VOICES);
            visit.open("/mocks/ready?type=coding");
            assertThat(visit.button("Download 65 MB")).isVisible();
            Page page = begin(visit);
            assertThat(page.locator("#model-offer")).isHidden();

            page.getByLabel("Hands-free").check();
            assertThat(page.locator("#voice-state")).containsText("needs the speech model");
            assertThat(visit.button("Download 65 MB")).isVisible();
            page.waitForFunction("() => heard.length > 0");
            Object sentences = page.evaluate("heard.length");
            visit.button("Get a hint").click();
            page.waitForFunction("before => heard.length > before", sentences);

            Assertions.assertThat((List<?>) page.evaluate("heard"))
                    .doesNotHaveDuplicates()
                    .allMatch(line -> String.valueOf(line).matches("(?s)Local: .+"));
            Object spoken = page.evaluate("""
                    async (text) => {
                        const script = document.querySelector("script[src$='speaking.js']");
                        return (await import(new URL("voice/pronounce.js", script.src))).pronounce(text);
                    }""", "Is it O(n²) if nums[i] == -1?");
            Assertions.assertThat(spoken).isEqualTo("Is it O of n squared if nums at i equals minus 1?");
        }
    }
}
