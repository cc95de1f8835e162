package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Map;
import onsite.systems.run.LaunchOptions;
import onsite.systems.run.RunningSystem;
import onsite.systems.run.SystemGuide;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Somebody uploads a video and watches it.
@ExtendWith(Stage.class)
@Tag("long")
final class VideoTest {
    @TempDir
    private Path folder;

    @Test
    void anUploadedVideoPlays(Stage stage) throws Exception {
        Path video = folder.resolve("tiny.mp4");
        String command = "ffmpeg -nostdin -loglevel error -f lavfi -i testsrc=size=64x36:rate=5 -t 4"
                + " -pix_fmt yuv420p "
                + video;
        assertThat(new ProcessBuilder(command.split(" ")).inheritIO().start().waitFor())
                .isZero();
        int port;
        try (var free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        try (var system = RunningSystem.start(
                        SystemGuide.find("video-streaming").orElseThrow(),
                        new LaunchOptions(port, 1, folder.resolve("data"), false, Map.of()));
                Visit visit = stage.visit(system)) {
            Page page = visit.open("/").page();
            page.getByLabel("Upload a video").setInputFiles(video);
            assertThat(page.locator("#state")).containsText("tiny.mp4 is ready. Renditions: 240p, 480p, 720p");
            page.evaluate("() => document.querySelector('video').play()");
            page.waitForFunction("() => document.querySelector('video').ended");
            assertThat(page.locator("#edge")).containsText("% hits");
            visit.seeNoBarrier("the player");
        }
    }
}
