package onsite.app.platform.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SocketOwnerLookupTest {
    private static final InetSocketAddress SERVER = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 7373);
    private static final InetSocketAddress CLIENT = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0xB000);
    private static final String MAPPED = "0000000000000000FFFF0000";

    @TempDir
    private Path tables;

    private static String row(String local, String remote, int uid, int inode) {
        return "  12: %s %s 01 00000000:00000000 00:00000000 00000000 %5d        0 %d 1 0 20 4"
                .formatted(local, remote, uid, inode);
    }

    private SocketOwnerLookup with(String table, List<String> rows) throws IOException {
        Files.write(tables.resolve(table), rows);
        return new SocketOwnerLookup(tables);
    }

    @Test
    void aClosedSocketIsNotRoots() throws IOException {
        var socketOwners = with("tcp", List.of(row("0100007F:B000", "0100007F:1CCD", 0, 0)));

        assertThat(socketOwners.connecting(CLIENT, SERVER)).isEmpty();
    }

    @Test
    void withoutTablesNobodyIsKnown() {
        assertThat(new SocketOwnerLookup(tables).listening(SERVER)).isEmpty();
        assertThat(new SocketOwnerLookup(tables).connecting(CLIENT, SERVER)).isEmpty();
    }

    @Test
    void pausesBeforeItLooksAgainAndThenGivesUp() throws IOException {
        var pauses = new AtomicInteger();
        var socketOwners = new SocketOwnerLookup(tables, pauses::incrementAndGet);

        assertThat(socketOwners.connecting(CLIENT, SERVER)).isEmpty();
        assertThat(pauses).hasValue(2);

        with("tcp", List.of(row("0100007F:B000", "0100007F:1CCD", 1000, 7)));
        assertThat(socketOwners.connecting(CLIENT, SERVER)).contains("1000");
        assertThat(pauses).hasValue(2);
    }

    /// The other rows: the server's end, the same port at another address, the same port connected
    /// to another server, an earlier connection, and rows that are cut off.
    @Test
    void onlyTheClientsOwnRowCounts() throws IOException {
        var random = new Random(1);
        for (int i = 0; i < 200; i++) {
            boolean wide = random.nextBoolean();
            String one = (wide ? MAPPED : "") + "0100007F:";
            String two = (wide ? MAPPED : "") + "0200007F:";
            int port = 10_000 + random.nextInt(55_000);
            String hex = "%04X".formatted(port);
            int uid = 1 + random.nextInt(Integer.MAX_VALUE - 1);
            String own = row(one + hex, one + "1CCD", uid, 1 + random.nextInt(99_999));
            var rows = new ArrayList<>(List.of(
                    row(one + "1CCD", one + hex, 0, 7),
                    row(two + hex, one + "1CCD", 0, 8),
                    row(one + hex, one + "1CCE", 0, 9),
                    row(one + hex, one + "1CCD", 0, 0),
                    own.substring(0, random.nextInt(own.indexOf("        0 ")))));
            var client = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port);
            with(wide ? "tcp" : "tcp6", List.of());
            assertThat(with(wide ? "tcp6" : "tcp", rows).connecting(client, SERVER))
                    .isEmpty();

            rows.add(own);
            Collections.shuffle(rows, random);
            assertThat(with(wide ? "tcp6" : "tcp", rows).connecting(client, SERVER))
                    .contains("" + uid);
        }
    }
}
