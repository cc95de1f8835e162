package onsite.runner.sandbox;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;

/// The files and TCP ports that a process may use. Everything else that this kernel's Landlock knows is refused.
///
/// Source: the kernel's Documentation/userspace-api/landlock.
final class LandlockRuleset implements AutoCloseable {
    /// The ABI of Linux 6.7.
    static final int PORTS_ABI = 4;

    /// The ABI of Linux 6.12.
    static final int SIGNALS_ABI = 6;

    private static final long EXECUTE = 1;
    private static final long WRITE_FILE = 1 << 1;
    private static final long READ_FILE = 1 << 2;
    private static final long READ_DIR = 1 << 3;
    private static final long REMOVE = 1 << 4 | 1 << 5;
    private static final long MAKE_DIR = 1 << 7;
    private static final long MAKE_FILE = 1 << 8;
    private static final long REFER = 1 << 13;
    private static final long TRUNCATE = 1 << 14;
    private static final long ON_FILES = EXECUTE | WRITE_FILE | READ_FILE | TRUNCATE;
    private static final long BIND_AND_CONNECT = 3;
    private static final long SOCKET_AND_SIGNAL_SCOPES = 3;
    private static final int PATH_RULE = 1;
    private static final int PORT_RULE = 2;
    private static final int AT_FDCWD = -100;
    private static final int O_PATH = 0x200000;

    private final long handled;
    private final long descriptor;

    LandlockRuleset(int abi) throws IOException {
        this.handled = (1L << fileRightCount(abi)) - 1;
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment attributes = arena.allocateFrom(
                    JAVA_LONG,
                    handled,
                    abi >= PORTS_ABI ? BIND_AND_CONNECT : 0,
                    abi >= SIGNALS_ABI ? SOCKET_AND_SIGNAL_SCOPES : 0);
            this.descriptor =
                    Libc.require(SystemCall.LANDLOCK_CREATE_RULESET, attributes.address(), attributes.byteSize(), 0);
        }
    }

    /// The number of file system rights that an ABI version has. Each is one bit, from the lowest up.
    private static int fileRightCount(int abi) {
        if (abi >= 5) {
            return 16; // adds IOCTL_DEV
        }
        if (abi >= 3) {
            return 15; // adds TRUNCATE
        }
        if (abi == 2) {
            return 14; // adds REFER
        }
        return 13;
    }

    /// @return less than 1 if this kernel has no Landlock, or has it turned off
    static int abi() {
        return (int) Libc.call(SystemCall.LANDLOCK_CREATE_RULESET, 0, 0, 1);
    }

    void allowReading(Path path) throws IOException {
        allow(path, EXECUTE | READ_FILE | READ_DIR);
    }

    /// Allows no symbolic links, so that the server can't be led out of a folder that it measures or deletes.
    void allowWriting(Path path) throws IOException {
        allow(path, READ_FILE | READ_DIR | WRITE_FILE | TRUNCATE | MAKE_FILE | MAKE_DIR | REMOVE | REFER);
    }

    private void allow(Path path, long access) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            long name = Libc.string(arena, path.toString());
            long file;
            try {
                file = Libc.require(SystemCall.OPENAT, AT_FDCWD, name, O_PATH | Libc.O_CLOEXEC);
            } catch (IOException e) {
                throw new IOException(path + ": " + e.getMessage(), e);
            }
            try {
                MemorySegment rule = arena.allocate(12, 8);
                rule.set(JAVA_LONG, 0, access & handled & (Files.isDirectory(path) ? -1 : ON_FILES));
                rule.set(JAVA_INT, 8, (int) file);
                Libc.require(SystemCall.LANDLOCK_ADD_RULE, descriptor, PATH_RULE, rule.address(), 0);
            } finally {
                Libc.close(file);
            }
        }
    }

    /// Needs [#PORTS_ABI].
    void allow(PortRange ports) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            for (int port = ports.first(); port <= ports.last(); port++) {
                MemorySegment rule = arena.allocateFrom(JAVA_LONG, BIND_AND_CONNECT, port);
                Libc.require(SystemCall.LANDLOCK_ADD_RULE, descriptor, PORT_RULE, rule.address(), 0);
            }
        }
    }

    /// Restricts the calling thread and whatever it starts, for good.
    void restrictThisThread() throws IOException {
        Libc.require(SystemCall.LANDLOCK_RESTRICT_SELF, descriptor, 0);
    }

    @Override
    public void close() {
        Libc.close(descriptor);
    }
}
