package onsite.systems.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LoadBalancerTest {
    private static final InetAddress HERE = InetAddress.getLoopbackAddress();

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 50, HERE);
    }

    @Test
    void takesTurnsAndSkipsServersThatAreDown() throws IOException {
        int port = TestPorts.free();
        try (var first = listen();
                var third = listen();
                var _ = new LoadBalancer(port, List.of(first.getLocalPort(), TestPorts.free(), third.getLocalPort()))) {
            for (ServerSocket expected : List.of(first, third, third, first)) {
                try (var client = new Socket(HERE, port);
                        var server = expected.accept()) {
                    server.getOutputStream().write(7);
                    assertThat(client.getInputStream().read()).isEqualTo(7);
                }
            }
        }
    }

    @Test
    void hangsUpIfAllServersAreDownAndFreesItsPort() throws IOException {
        int port = TestPorts.free();
        try (var _ = new LoadBalancer(port, List.of(TestPorts.free(), TestPorts.free()));
                var client = new Socket(HERE, port)) {
            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }
        assertThat(RunningSystem.isFree(port)).isTrue();
    }

    /// The upload is larger than all buffers on its way, and nobody reads it at first.
    @Test
    void slowReaderLosesNothingAndBlocksNobody() throws Exception {
        byte[] upload = new byte[24 << 20];
        new Random(1).nextBytes(upload);
        int port = TestPorts.free();
        try (var threads = Executors.newSingleThreadExecutor();
                var listener = listen();
                var _ = new LoadBalancer(port, List.of(listener.getLocalPort()));
                var client = new Socket(HERE, port);
                var server = listener.accept()) {
            var sent = threads.submit(() -> {
                client.getOutputStream().write(upload);
                client.shutdownOutput();
                return true;
            });
            try (var otherClient = new Socket(HERE, port);
                    var otherServer = listener.accept()) {
                for (int i = 0; i < 1_000; i++) {
                    otherClient.getOutputStream().write(7);
                    assertThat(otherServer.getInputStream().read()).isEqualTo(7);
                }
            }
            assertThat(Arrays.mismatch(server.getInputStream().readAllBytes(), upload))
                    .isEqualTo(-1);
            sent.get();
            server.getOutputStream().write(9); // the client is silent now, and still listens
            server.shutdownOutput();
            assertThat(client.getInputStream().readAllBytes()).containsExactly(9);
        }
    }
}
