package onsite.systems.blocks.delivery;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Delivers every message of several streams to one reader, exactly once and in order. Messages have sequence numbers:
/// 1, 2, 3 and so on in each stream.
///
/// It tracks the reader's position. The next message is sent, an old one is ignored, and a gap is filled from storage.
/// So it doesn't matter whether messages arrive late, twice, out of order or never. Usually, this costs only a
/// comparison. Not thread-safe.
public final class OrderedDelivery<M> {
    /// The durable store of all messages.
    public interface Storage<M> {
        /// The first messages after number `after`, up to number `last`, in order.
        List<M> read(String stream, long after, long last, int limit);
    }

    private static final int PAGE = 100;

    /// How long existing streams are held back from a new reader. Otherwise, one that reconnects would get new
    /// messages before the ones it missed.
    private static final Duration TIME_TO_RESUME = Duration.ofSeconds(1);

    private static final class Position {
        private long start; // this reader gets everything after this message…
        private long sent; // …and has got everything up to this one
        private boolean resumed;

        private Position(long start) {
            this.start = start;
            this.sent = start;
        }
    }

    private final Storage<M> storage;
    private final Consumer<M> reader;
    private final long opened = System.nanoTime();
    private final Map<String, Position> positions = new HashMap<>();

    /// @param lastNumbers the last sequence number of each existing stream; later messages are new
    public OrderedDelivery(Storage<M> storage, Map<String, Long> lastNumbers, Consumer<M> reader) {
        this.storage = storage;
        this.reader = reader;
        lastNumbers.forEach((stream, last) -> positions.put(stream, new Position(last)));
    }

    /// Delivers a newly written message, after filling any gap before it.
    public void deliver(String stream, long number, M message) {
        Position position = position(stream);
        if (number == position.sent + 1 && isLive(position)) {
            reader.accept(message);
            position.sent++;
        } else {
            checkFor(stream, number);
        }
    }

    /// Catches the reader up if the stream's last number is beyond its position. Usually, it isn't.
    public void checkFor(String stream, long last) {
        Position position = position(stream);
        if (last > position.sent && isLive(position)) {
            position.sent = sendAll(stream, position.sent, Long.MAX_VALUE);
        }
    }

    /// Resumes a stream for a reader that already has everything up to this number.
    public void resume(String stream, long number) {
        Position position = position(stream);
        // It may have received new messages from us already. Don't send those again.
        sendAll(stream, number, position.start);
        position.start = Math.min(position.start, number);
        position.resumed = true;
        checkFor(stream, Long.MAX_VALUE);
    }

    private Position position(String stream) {
        return positions.computeIfAbsent(stream, _ -> new Position(0)); // it's a new one
    }

    private boolean isLive(Position position) {
        return position.resumed || position.start == 0 || System.nanoTime() - opened > TIME_TO_RESUME.toNanos();
    }

    /// Returns the number of the last message it sent, or `after` if there was none.
    private long sendAll(String stream, long after, long last) {
        long sent = after;
        List<M> page;
        do {
            page = storage.read(stream, sent, last, PAGE);
            page.forEach(reader);
            sent += page.size();
        } while (page.size() == PAGE);
        return sent;
    }
}
