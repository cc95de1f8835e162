package onsite.app.platform.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import onsite.app.ApiClient;
import onsite.app.ServerProcess;
import onsite.app.TestContent;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `./onsite dev`, which shows an edit of the source in the next response.
@Tag("slow")
@Timeout(180)
class DevelopmentTest {
    @TempDir
    private Path folder;

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Path copied = to.resolve(from.relativize(file));
                if (Files.isDirectory(file)) {
                    Files.createDirectories(copied);
                } else {
                    Files.copy(file, copied);
                }
            }
        }
    }

    private static void replace(Path file, String old, String edited) throws IOException {
        String text = Files.readString(file);
        assertThat(text).contains(old);
        Files.writeString(file, text.replace(old, edited));
    }

    @Tag("long")
    @Test
    void editsShowInTheNextResponse() throws Exception {
        Path source = folder.resolve("source");
        Path content = folder.resolve("content");
        copy(Path.of("src/main/java/onsite/app"), source.resolve("templates"));
        copy(Path.of("src/main/resources/onsite/static"), source.resolve("resources/onsite/static"));
        copy(TestContent.FEW.resolve("problems/two-sum"), content.resolve("problems/two-sum"));
        List<String> options = List.of(
                "-Donsite.content=" + content,
                "-Donsite.templates=" + source.resolve("templates"),
                "-cp",
                source.resolve("resources") + File.pathSeparator + System.getProperty("java.class.path"));
        try (var server = ServerProcess.start(folder.resolve("home"), List.of(), options)) {
            var api = new ApiClient(server.address());
            Document before = Jsoup.parse(api.get("/problems").body());
            assertThat(before.title()).isEqualTo("Coding · Onsite");
            assertThat(before.select("#next").text()).isEqualTo("Two Sum");

            replace(source.resolve("templates/platform/web/layout.jte"), "· Onsite</title>", "· Edited</title>");
            Files.writeString(source.resolve("resources/onsite/static/onsite.css"), ".edited { color: red }");
            replace(content.resolve("problems/two-sum/problem.yaml"), "Two Sum", "Edited Sum");

            Document after = Jsoup.parse(api.get("/problems").body());
            assertThat(after.title()).isEqualTo("Coding · Edited");
            assertThat(after.select("#next").text()).isEqualTo("Edited Sum");
            // A browser keeps the old stylesheet, so the new one needs another address.
            assertThat(stylesheet(after)).isNotEqualTo(stylesheet(before));
            assertThat(api.get(stylesheet(after)).body()).isEqualTo(".edited { color: red }");
        }
    }

    private static String stylesheet(Document page) {
        return page.expectFirst("link[rel=stylesheet]").attr("href");
    }

    @Test
    void withoutTheSourceTheLauncherSaysWhatIsMissing() throws Exception {
        Files.copy(Path.of("../onsite"), folder.resolve("onsite"));
        copy(Path.of("../scripts"), folder.resolve("scripts"));
        Process launcher = new ProcessBuilder("sh", folder.resolve("onsite").toString(), "dev")
                .redirectErrorStream(true)
                .start();
        assertThat(new String(launcher.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo("onsite: ./onsite dev needs Onsite's source code: clone the repository and"
                        + " run it there\n");
        assertThat(launcher.waitFor()).isEqualTo(2);
    }
}
