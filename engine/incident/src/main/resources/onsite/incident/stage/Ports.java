package stage;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;

/// Hands out ports to listen on. A sandbox without a network of its own allows only a range of
/// them. They're used in turn, so that a stopped server's address doesn't soon lead to another one.
final class Ports {
    private static final String RANGE = System.getenv("ONSITE_PORTS");

    private static int tried;

    private Ports() {}

    /// @return 0 if any port will do
    static synchronized int next() throws IOException {
        if (RANGE == null) {
            return 0;
        }
        String[] ends = RANGE.split("-");
        int first = Integer.parseInt(ends[0]);
        int count = Integer.parseInt(ends[1]) - first + 1;
        for (int i = 0; i < count; i++) {
            int port = first + tried++ % count;
            try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                return port;
            } catch (IOException e) {
                // it's in use
            }
        }
        throw new IOException("none of the ports " + RANGE + " is free");
    }

    static InetSocketAddress nextAddress() throws IOException {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), next());
    }
}
