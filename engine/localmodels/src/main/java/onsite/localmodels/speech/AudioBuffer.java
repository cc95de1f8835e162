package onsite.localmodels.speech;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.ShortBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/// An audio buffer for Whisper: mono, 16-bit, little-endian.
///
/// Its file is unlinked before the first sample arrives. So no backup finds it, and the operating system frees it when
/// this process ends, however that happens. Thread-safe.
public final class AudioBuffer implements AutoCloseable {
    /// Samples per second.
    public static final int RATE = 16_000;

    public static final Duration LENGTH_MAX = Duration.ofHours(1);

    static final int PER_MILLI = RATE / 1000;
    public static final int BYTES_PER_MILLI = 2 * PER_MILLI;

    private final FileChannel file;
    private List<TimeRange> recorded = List.of();

    /// @param folder a folder on the disk that should hold the audio
    public AudioBuffer(Path folder) throws IOException {
        file = FileChannel.open(
                folder.resolve("recording-" + UUID.randomUUID()),
                StandardOpenOption.CREATE_NEW,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE); // Unix unlinks it at once
    }

    /// Chunks may arrive in any order, and more than once. Missing ones are silence.
    ///
    /// @param at milliseconds since the start
    public synchronized void add(long at, byte[] samples) throws IOException {
        var time = new TimeRange(at, at + samples.length / BYTES_PER_MILLI);
        if (time.to() > LENGTH_MAX.toMillis()) {
            throw new IllegalArgumentException("a recording can't be longer than " + LENGTH_MAX);
        }
        ByteBuffer bytes = ByteBuffer.wrap(samples);
        long position = at * BYTES_PER_MILLI;
        while (bytes.hasRemaining()) {
            position += file.write(bytes, position);
        }
        List<TimeRange> all = new ArrayList<>(recorded);
        all.add(time);
        recorded = List.copyOf(TimeRange.joined(all, 0));
    }

    /// The intervals in which the microphone was on.
    public synchronized List<TimeRange> recorded() {
        return recorded;
    }

    byte[] read(TimeRange time) throws IOException {
        byte[] bytes = new byte[Math.toIntExact(time.length() * BYTES_PER_MILLI)];
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        int count;
        do {
            count = file.read(buffer, time.from() * BYTES_PER_MILLI + buffer.position());
        } while (count > 0);
        return bytes;
    }

    static ShortBuffer samples(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).asShortBuffer();
    }

    int bytes() throws IOException {
        return Math.toIntExact(file.size());
    }

    void writeTo(OutputStream out) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(1 << 16);
        for (long at = 0; file.read(buffer.clear(), at) > 0; at += buffer.position()) {
            out.write(buffer.array(), 0, buffer.position());
        }
    }

    /// Deletes the audio.
    @Override
    public void close() throws IOException {
        file.close();
    }
}
