package onsite.app.platform.web;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/// Looks up the Unix user that owns a local TCP socket, in Linux's socket tables (see proc_net(5)).
///
/// @param tables the folder with `tcp` and `tcp6`
/// @param pause waits before a retry
record SocketOwnerLookup(Path tables, Runnable pause) {
    static final SocketOwnerLookup OF_THIS_MACHINE = new SocketOwnerLookup(Path.of("/proc/net"));

    /// Finds no socket's owner.
    static final SocketOwnerLookup NONE = new SocketOwnerLookup(Path.of("/dev/null"), () -> {});

    private static final HexFormat HEX = HexFormat.of().withUpperCase();
    private static final InetSocketAddress NOBODY = new InetSocketAddress(InetAddress.ofLiteral("0.0.0.0"), 0);
    private static final int UID = 7;
    private static final int INODE = 9;

    /// Linux returns a table in chunks, and may skip a row if others disappear in between.
    private static final int TRIES = 3;

    private static final long PAUSE_NANOS = 2_000_000;

    SocketOwnerLookup(Path tables) {
        this(tables, () -> LockSupport.parkNanos(PAUSE_NANOS));
    }

    /// The user ID of the socket that listens at an address.
    Optional<String> listening(InetSocketAddress server) {
        return find(row4(server, NOBODY), " " + mapped(server) + " " + "0".repeat(32) + ":0000 ");
    }

    /// The user ID of the client's end. Empty if it isn't on this machine, or is already closed.
    Optional<String> connecting(InetSocketAddress client, InetSocketAddress server) {
        return find(row4(client, server), " " + mapped(client) + " " + mapped(server) + " ");
    }

    private Optional<String> find(String in4, String in6) {
        Optional<String> found = Optional.empty();
        for (int i = 0; i < TRIES && found.isEmpty(); i++) {
            if (i > 0) {
                pause.run();
            }
            found = account("tcp", in4).or(() -> account("tcp6", in6));
        }
        return found;
    }

    private Optional<String> account(String table, String ends) {
        try (BufferedReader rows = Files.newBufferedReader(tables.resolve(table), StandardCharsets.ISO_8859_1)) {
            for (String row = rows.readLine(); row != null; row = rows.readLine()) {
                if (row.contains(ends)) {
                    String[] columns = row.strip().split(" +");
                    // A closed socket has no inode, and is listed as root's, whoever opened it.
                    if (columns.length > INODE && !columns[INODE].equals("0")) {
                        return Optional.of(columns[UID]);
                    }
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.empty(); // not Linux, or no IPv6
        }
    }

    private static String row4(InetSocketAddress local, InetSocketAddress remote) {
        return " " + plain(local) + " " + plain(remote) + " ";
    }

    private static String plain(InetSocketAddress end) {
        return written(end.getAddress().getAddress(), end.getPort());
    }

    /// Java and others reach 127.0.0.1 through an IPv6 socket, as ::ffff:127.0.0.1.
    private static String mapped(InetSocketAddress end) {
        byte[] address = end.getAddress().getAddress();
        byte[] wide = new byte[16];
        Arrays.fill(wide, 10, 12, (byte) 0xff);
        System.arraycopy(address, 0, wide, wide.length - address.length, address.length);
        return written(wide, end.getPort());
    }

    /// Linux prints an address as 32-bit numbers in the processor's byte order.
    private static String written(byte[] address, int port) {
        var text = new StringBuilder();
        ByteBuffer words = ByteBuffer.wrap(address).order(ByteOrder.nativeOrder());
        while (words.hasRemaining()) {
            text.append(HEX.toHexDigits(words.getInt()));
        }
        return text.append(':').append(HEX.toHexDigits((short) port)).toString();
    }

    /// Under WSL, the browser runs on Windows, and a relay makes the connection for every account.
    static boolean isWsl() {
        return System.getProperty("os.version", "").toLowerCase(Locale.ROOT).contains("microsoft");
    }
}
