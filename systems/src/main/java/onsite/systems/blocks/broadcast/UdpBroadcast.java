package onsite.systems.blocks.broadcast;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/// Sends one UDP packet to each of the other servers. There is no connection to set up, and none to repair after a
/// crash. The price: when a server is too busy to read, the operating system silently drops packets.
public final class UdpBroadcast implements Broadcast {
    private static final int BYTES_MAX = 65_507; // what fits into one packet
    private static final long PAUSE_NANOS = 100_000_000;

    private final DatagramSocket socket;
    private final List<InetSocketAddress> others;

    /// @param ports one for each server; we listen on our own, `port`
    public UdpBroadcast(List<Integer> ports, int port) {
        var here = InetAddress.getLoopbackAddress();
        others = ports.stream()
                .filter(other -> other != port)
                .map(other -> new InetSocketAddress(here, other))
                .toList();
        try {
            socket = new DatagramSocket(port, here);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void send(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        for (InetSocketAddress other : others) {
            try {
                socket.send(new DatagramPacket(bytes, bytes.length, other));
            } catch (IOException e) {
                // Too long, or we are closing. They'll find out from the database.
            }
        }
    }

    @Override
    public void listen(Consumer<String> hear) {
        Thread.ofPlatform().daemon().name("broadcast").start(() -> receive(hear));
    }

    private void receive(Consumer<String> hear) {
        var packet = new DatagramPacket(new byte[BYTES_MAX], BYTES_MAX);
        while (!socket.isClosed()) {
            try {
                packet.setLength(BYTES_MAX);
                socket.receive(packet);
            } catch (IOException e) {
                LockSupport.parkNanos(PAUSE_NANOS); // usually, the socket was closed
                continue;
            }
            hear.accept(new String(packet.getData(), 0, packet.getLength(), StandardCharsets.UTF_8));
        }
    }

    @Override
    public void close() {
        socket.close();
    }
}
