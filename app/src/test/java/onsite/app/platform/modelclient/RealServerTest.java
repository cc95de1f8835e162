package onsite.app.platform.modelclient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import onsite.app.TestModels;
import onsite.app.platform.store.Store;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The client against llama.cpp's server, with a model that's too small to call tools.
@Tag("long")
@Timeout(900)
class RealServerTest {
    private static final String KEY = "sk-only-for-this-server";

    @TempDir
    private static Path home;

    private static Process llama;
    private static LanguageModelSettings settings;

    @BeforeAll
    static void start() throws IOException {
        Path folder = TestModels.FOLDER.resolve("chat");
        Path own = folder.resolve("server/bin/llama-server");
        assertThat(folder.resolve("model.gguf"))
                .as("./check install fetches it")
                .exists();
        int port = freePort();
        String options = "--host 127.0.0.1 --threads 1 --ctx-size 4096 --parallel 1 --temp 0 --repeat-penalty 1.2";
        var builder = new ProcessBuilder(Files.exists(own) ? own.toString() : "llama-server");
        builder.command().addAll(List.of("--model", folder.resolve("model.gguf").toString()));
        builder.command().addAll(List.of((options + " --port " + port + " --api-key " + KEY).split(" ")));
        llama = builder.redirectErrorStream(true).start();
        assertThat(llama.inputReader(StandardCharsets.UTF_8)
                        .lines()
                        .anyMatch(line -> line.contains("server is listening")))
                .isTrue();
        settings = new LanguageModelSettings(home);
        Files.writeString(
                settings.file(),
                "address=http://127.0.0.1:%d/v1\nmodel=small\nkey=%s\nseconds=600\ntokens=400\n".formatted(port, KEY));
    }

    private static int freePort() throws IOException {
        try (var free = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            return free.getLocalPort();
        }
    }

    @AfterAll
    static void stop() throws InterruptedException {
        llama.destroyForcibly().waitFor();
    }

    @Test
    void aReplyStreamsAndIsCounted() throws Exception {
        LanguageModelClient saved = settings.get().orElseThrow();
        List<TokenUsage> used = new ArrayList<>();
        List<String> seen = new ArrayList<>();
        LanguageModelClient model = TestClients.of(saved.server(), saved.limits(), saved.profile(), used);

        String reply = model.stream("What is the capital of France?", seen::add);

        assertThat(reply).contains("Paris");
        assertThat(seen).hasSizeGreaterThan(2).allMatch(text -> reply.startsWith(text.strip()));
        assertThat(used).singleElement().matches(usage -> usage.prompt() > 0 && usage.reply() > 0);
        assertThat(model.profile().kind()).isEqualTo(ServerKind.LLAMA_CPP);
    }

    @Test
    void aRequestThatDoesNotFitNamesTheContext() {
        assertThatThrownBy(() -> settings.get().orElseThrow().stream("why ".repeat(5_000), _ -> {}))
                .hasMessageContaining("doesn't fit into the context");
    }

    @Test
    void theConnectionTestDoesNotOfferItAsTheInterviewer() {
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            var models = new LanguageModels(settings, store, Clock.systemUTC());

            assertThat(models.test().sentence()).contains("didn't call a tool");
            assertThat(models.profile(settings.get().orElseThrow().server()).lacksTools())
                    .isTrue();
        }
    }
}
