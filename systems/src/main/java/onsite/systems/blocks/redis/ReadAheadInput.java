package onsite.systems.blocks.redis;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

/// A socket's input stream, which a second thread can read ahead to prevent a pipelining deadlock.
///
/// Many clients send a whole pipeline before they read the first reply. Once the socket's buffers are full, both sides
/// would wait forever for the other one to read. So while our write is blocked, [#relieve] buffers what the client
/// sends.
final class ReadAheadInput extends InputStream {
    private static final int BYTES_MAX = 64 << 20;

    private final InputStream in;
    private final OutputStream socketOut;
    private final ReentrantLock lock = new ReentrantLock();
    private final Queue<ByteBuffer> ahead = new ArrayDeque<>();
    private long bytes;

    /// Counts the start and the end of each write, so it's odd during one.
    private final AtomicLong writing = new AtomicLong();

    private long lastSeen;

    ReadAheadInput(Socket socket) throws IOException {
        in = socket.getInputStream();
        socketOut = socket.getOutputStream();
    }

    OutputStream output() {
        return new FilterOutputStream(socketOut) {
            @Override
            public void write(byte[] from, int offset, int length) throws IOException {
                writing.incrementAndGet();
                socketOut.write(from, offset, length);
                writing.incrementAndGet();
            }
        };
    }

    /// Reads ahead if the same write was going on at the last call.
    ///
    /// @throws IOException if that would take too much memory
    void relieve() throws IOException {
        long seen = lastSeen;
        lastSeen = writing.get();
        if (seen != lastSeen || seen % 2 == 0 || !lock.tryLock()) {
            return;
        }
        try {
            for (int more = in.available(); more > 0; more = in.available()) {
                bytes += more;
                if (bytes > BYTES_MAX) {
                    throw new IOException("the client sends more and more, but doesn't read");
                }
                ahead.add(ByteBuffer.wrap(in.readNBytes(more)));
            }
        } finally {
            lock.unlock();
        }
    }

    @Override
    public int read(byte[] to, int offset, int length) throws IOException {
        lock.lock();
        try {
            ByteBuffer first = ahead.peek();
            if (first == null) {
                return in.read(to, offset, length);
            }
            int count = Math.min(length, first.remaining());
            first.get(to, offset, count);
            bytes -= count;
            if (!first.hasRemaining()) {
                ahead.remove();
            }
            return count;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int available() throws IOException {
        lock.lock();
        try {
            return bytes > 0 ? (int) bytes : in.available();
        } finally {
            lock.unlock();
        }
    }
}
