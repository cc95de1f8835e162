package onsite.runner.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Which sockets a program can reach. The test's own listeners stand in for the database.
class LandlockNetworkTest extends LandlockFixture {
    /// @param listener an expression for a socket that stands in for the database, and is bound to `a`
    /// @param contact reaches the address `a`
    private static void assertUnreachable(PythonRepl program, PythonRepl control, String listener, String contact)
            throws IOException {
        assertWorks(control, "(s := " + listener + ").bind(a) or s.type == socket.SOCK_STREAM and s.listen()");
        assertWorks(program, "(a := " + control.eval("repr(a := s.getsockname())") + ")");
        assertRefused(program, contact);
        assertThat(control.eval("__import__('select').select([s], [], [], 0)[0]"))
                .as(contact)
                .isEqualTo("[]");
        if (!UNSUPPORTED.contains(control.eval(contact))) {
            assertThat(control.eval("len(__import__('select').select([s], [], [], 30)[0])"))
                    .as(contact)
                    .isEqualTo("1");
        }
    }

    private void assertDatabaseUnreachable(PythonRepl program, boolean overTcp) throws IOException {
        PythonRepl control = unconfined();
        String tcp = "socket.socket()";
        String udp = "socket.socket(type=socket.SOCK_DGRAM)";
        String unix = "socket.socket(socket.AF_UNIX)";
        String unixDatagram = "socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)";
        String pair = "socket.socketpair(type=socket.SOCK_DGRAM)[0]";
        record Route(String address, String listener, String contact) {}
        String loopback = "('127.0.0.1', 0)";
        for (Route route : List.of(
                new Route(loopback, tcp, tcp + ".connect(a)"),
                new Route(loopback, tcp, tcp + ".sendto(b'x', socket.MSG_FASTOPEN, a)"),
                new Route(loopback, udp, udp + ".sendto(b'x', a)"),
                new Route("'" + folder + "/stream'", unix, unix + ".connect(a)"),
                new Route("''", unix, unix + ".connect(a)"), // gets an abstract name
                new Route("'" + folder + "/datagram'", unixDatagram, pair + ".sendto(b'x', a)"))) {
            if (overTcp || !route.contact().equals(tcp + ".connect(a)")) {
                control.eval("(a := " + route.address() + ")");
                assertUnreachable(program, control, route.listener(), route.contact());
            }
        }
    }

    @Test
    void withoutANetworkNoSocketLeadsOutside() throws IOException {
        PythonRepl program = confined();
        assertDatabaseUnreachable(program, true);
        assertRefused(program, "listen(0)");
        assertThat(program.eval("(s := socket.socketpair())[0].send(b'x') and s[1].recv(1)"))
                .isEqualTo("b'x'");
    }

    private boolean limitsPorts() {
        return Math.min(abiMax, LandlockRuleset.abi()) >= LandlockRuleset.PORTS_ABI;
    }

    private PythonRepl listeningIn(PrivateNetwork network) throws IOException {
        var program = new PythonRepl(sandbox, Optional.of(network));
        assertWorks(program, "listen(own := int(os.environ['ONSITE_PORTS'].split('-')[1]))");
        return program;
    }

    @Test
    void aJobReachesItsOwnPortsButNotTheDatabase() throws IOException {
        try (PrivateNetwork network = sandbox.network()) {
            PythonRepl server = listeningIn(network);
            var client = new PythonRepl(sandbox, Optional.of(network));
            assertWorks(client, "connect(" + server.eval("own") + ")");
            assertWorks(server, "kept[0].accept()");
            assertDatabaseUnreachable(client, limitsPorts());
        }
    }

    @Test
    void twoJobsAreApartIfLandlockKnowsPorts() throws IOException {
        try (PrivateNetwork first = sandbox.network();
                PrivateNetwork second = sandbox.network()) {
            PythonRepl program = listeningIn(first);
            PythonRepl neighbor = listeningIn(second);
            program.set("theirs", Long.valueOf(neighbor.eval("own")));
            assertThat(program.eval("own == theirs")).isEqualTo("False");
            if (!limitsPorts()) {
                assertWorks(program, "connect(theirs)"); // as doctor warns
                return;
            }
            assertRefused(program, "connect(theirs)");
            assertThat(neighbor.eval("kept[0].setblocking(False) or kept[0].accept()"))
                    .isEqualTo("EAGAIN");
            assertRefused(program, "listen(theirs - 1)");
            assertRefused(program, "listen(0)");
            assertWorks(neighbor, "listen(own - 1) or connect(own)");
        }
    }
}
