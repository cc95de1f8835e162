package onsite.systems.blocks.log;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;

/// An append-only file of lines. Replay it after a crash to rebuild your state.
///
/// An appended line survives `kill -9`, because it's in the operating system's page cache. It may not survive a power
/// loss: for that, call [FileChannel#force] after each line, and wait for the disk. Kafka skips that, too, and relies
/// on replicas on other machines instead.
public final class Log implements AutoCloseable {
    private final FileChannel file;

    /// @param path is created if it doesn't exist
    public Log(Path path) throws IOException {
        try (var existing = new RandomAccessFile(path.toFile(), "rw")) {
            existing.setLength(endOfLastLine(existing));
        }
        file = FileChannel.open(path, StandardOpenOption.APPEND);
    }

    /// A crash may have left a partial line at the end. It was never acknowledged, so drop it.
    private static long endOfLastLine(RandomAccessFile file) throws IOException {
        long end = file.length();
        while (end > 0) {
            file.seek(end - 1);
            if (file.read() == '\n') {
                return end;
            }
            end--;
        }
        return 0;
    }

    /// Returns once the operating system has the line.
    ///
    /// @param line without line breaks
    public synchronized void append(String line) {
        var bytes = ByteBuffer.wrap((line + "\n").getBytes(StandardCharsets.UTF_8));
        try {
            while (bytes.hasRemaining()) {
                file.write(bytes);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Reads all lines, oldest first.
    public static void read(Path path, Consumer<String> reader) throws IOException {
        try (var lines = Files.lines(path)) {
            lines.forEach(reader);
        }
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
