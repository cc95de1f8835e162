package onsite.systems.distributedcache;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import onsite.systems.blocks.redis.InlineCommandParser;
import onsite.systems.blocks.redis.RespConnection;
import onsite.systems.run.LaunchOptions;
import onsite.systems.run.RunningSystem;
import onsite.systems.run.SystemGuide;
import onsite.systems.run.TestPorts;

/// Starts real nodes for tests, and talks to them.
public final class Caches {
    public static final int NODES = 3;

    private Caches() {}

    public static RunningSystem start(Path folder) throws Exception {
        return start(folder, NODES);
    }

    public static RunningSystem start(Path folder, int nodes) throws Exception {
        return RunningSystem.startOnFreePort(
                SystemGuide.find("distributed-cache").orElseThrow(),
                new LaunchOptions(TestPorts.free(), nodes, folder, false, Map.of()));
    }

    static RespConnection connect(int port) throws IOException {
        var socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(120_000); // a deadlock should fail a test, not hang it
        return new RespConnection(socket);
    }

    static List<String> words(String line) {
        return InlineCommandParser.words(line).orElseThrow();
    }
}
