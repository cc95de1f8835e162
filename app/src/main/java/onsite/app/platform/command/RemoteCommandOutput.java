package onsite.app.platform.command;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// The response to a [RemoteCommandRequest]: frames of one byte for the kind, an `int`, and for [#OUT] and [#ERR] that
/// many bytes. A response without [#EXIT] tells the client to run the command itself.
///
/// Like any `PrintStream`, it ignores a disconnected reader. Not thread-safe.
public final class RemoteCommandOutput {
    static final byte OUT = 1;
    static final byte ERR = 2;
    static final byte EXIT = 3;

    private final PrintStream response;

    public RemoteCommandOutput(OutputStream response) {
        this.response = new PrintStream(response, false, StandardCharsets.UTF_8);
    }

    public PrintStream out() {
        return stream(OUT);
    }

    public PrintStream err() {
        return stream(ERR);
    }

    /// Sends an empty frame so that the client doesn't time out.
    public void heartbeat() {
        send(ERR, 0, ByteBuffer.allocate(0));
    }

    public void exit(int code) {
        send(EXIT, code, ByteBuffer.allocate(0));
    }

    private PrintStream stream(byte kind) {
        var frames = new OutputStream() {
            @Override
            public void write(int b) {
                write(new byte[] {(byte) b}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int from, int length) {
                send(kind, length, ByteBuffer.wrap(bytes, from, length));
            }
        };
        return new PrintStream(frames, false, StandardCharsets.UTF_8);
    }

    private void send(byte kind, int number, ByteBuffer payload) {
        byte[] frame = new byte[1 + Integer.BYTES + payload.remaining()];
        ByteBuffer.wrap(frame).put(kind).putInt(number).put(payload);
        response.writeBytes(frame);
        response.flush();
    }
}
