package onsite.systems.blocks.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.javalin.Javalin;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TextWebSocketTest {
    /// Sends a ping and then each text back. Long ones come in several frames.
    private final Javalin server = JsonServer.start(
            0,
            routes -> routes.ws("/echo", socket -> {
                socket.onConnect(client -> client.session.setMaxTextMessageSize(1 << 20));
                socket.onMessage(client -> {
                    if (client.message().equals("bye")) {
                        client.closeSession();
                    } else {
                        client.sendPing();
                        client.send(client.message());
                    }
                });
            }));

    @AfterEach
    void stop() {
        server.stop();
    }

    @Test
    void textsOfAnyLengthComeBackWhole() throws IOException {
        var random = new Random(1);
        try (var socket = new TextWebSocket(server.port(), "/echo")) {
            for (int bytes : List.of(0, 125, 126, 127, 65_535, 65_536, 200_000)) {
                socket.send("x".repeat(bytes));
                assertThat(socket.read()).isEqualTo("x".repeat(bytes));
            }
            for (int i = 0; i < 50; i++) {
                int[] letters = random.ints(random.nextInt(1 << random.nextInt(17)), 1, 0x3000)
                        .toArray();
                String text = new String(letters, 0, letters.length);
                socket.send(text);
                assertThat(socket.read()).isEqualTo(text);
            }
            socket.send("bye");
            assertThatThrownBy(socket::read).hasMessage("The server has hung up.");
        }
    }

    @Test
    void saysWhyTheServerRefuses() {
        assertThatThrownBy(() -> new TextWebSocket(server.port(), "/nowhere")).hasMessageContaining("404");
    }
}
