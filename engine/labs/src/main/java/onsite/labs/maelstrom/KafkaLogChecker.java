package onsite.labs.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// Checks one log against what clients have observed. Offsets may have gaps, and polls may lag, but a poll never
/// skips a message, and in the end, some node returns every acknowledged one.
final class KafkaLogChecker {
    private final String key;
    private final NavigableMap<Long, Entry> byOffset = new TreeMap<>();
    private final Map<Long, Entry> byMessage = new HashMap<>();
    private final Map<Long, Send> sends = new HashMap<>();
    private final Map<Integer, Entry> lastSends = new HashMap<>();
    private final NavigableMap<Long, Entry> acknowledged = new TreeMap<>();

    /// The next offset of the final polls, for each node that has answered one.
    private final Map<String, Long> finalOffsets = new TreeMap<>();

    private final List<Jump> jumps = new ArrayList<>();
    private final List<Commit> commits = new ArrayList<>();
    private final List<Listing> listings = new ArrayList<>();
    private long furthestOffset;
    private String furthestPoll = "";

    private record Entry(long offset, long message, String node, String line) {}

    private record Send(boolean failed, String line) {}

    /// A gap in a poll's offsets, from `from` up to but excluding `to`.
    private record Jump(long from, long to, String node, String line) {}

    private record Commit(long offset, int call) {}

    private record Listing(long offset, int end, String node, String line) {}

    KafkaLogChecker(String key) {
        this.key = "log \"" + key + "\"";
    }

    void sent(RequestResponsePair send) {
        long message = send.request().path("msg").asLong();
        String line = send.line();
        sends.put(message, new Send(send.outcome() == RequestResponsePair.Outcome.FAILED, line));
        if (!send.isOk()) {
            return;
        }
        var entry = new Entry(send.integer(send.field("offset")), message, send.node(), line);
        place(entry);
        acknowledged.put(entry.offset(), entry);
        Entry before = lastSends.put(send.client(), entry);
        if (before != null && before.offset() > entry.offset()) {
            throw new RunAbortedException(RunVerdict.invalid(
                    "%s gave a message offset %d of %s, although the same client's previous message got offset %d."
                            .formatted(send.node(), entry.offset(), key, before.offset()),
                    before.line(),
                    line));
        }
    }

    /// @return the last offset, or the one before `from` if there are no messages
    long polled(RequestResponsePair poll, long from, JsonNode messages) {
        String line = poll.line();
        long next = from;
        for (JsonNode pair : messages) {
            poll.require(pair.isArray() && pair.size() == 2, pair, "an offset with its message");
            long offset = poll.integer(pair.path(0));
            if (offset < next) {
                throw poll.wrong(
                        next == from
                                ? "%s returned offset %d of %s to a poll that starts at %d."
                                        .formatted(poll.node(), offset, key, from)
                                : "%s returned offset %d of %s after offset %d."
                                        .formatted(poll.node(), offset, key, next - 1));
            }
            if (offset > next) {
                jumps.add(new Jump(next, offset, poll.node(), line));
            }
            place(new Entry(offset, poll.integer(pair.path(1)), poll.node(), line));
            next = offset + 1;
        }
        return next - 1;
    }

    /// @return whether the poll returned a message
    boolean finalPolled(RequestResponsePair poll, long from, JsonNode messages) {
        long next = polled(poll, from, messages) + 1;
        finalOffsets.put(poll.node(), next);
        furthestPoll = next >= furthestOffset ? poll.line() : furthestPoll;
        furthestOffset = Math.max(furthestOffset, next);
        return next > from;
    }

    /// Returns where a node's next final poll starts, if it lags, or if no node has returned the whole log. So
    /// followers may refuse to be polled.
    OptionalLong finalOffset(String node) {
        long next = finalOffsets.getOrDefault(node, furthestOffset);
        return acknowledged.ceilingKey(next) == null
                ? OptionalLong.empty()
                : OptionalLong.of(finalOffsets.getOrDefault(node, 0L));
    }

    Stream<String> laggingNodes() {
        return finalOffsets.keySet().stream().filter(node -> finalOffset(node).isPresent());
    }

    /// Reports the first acknowledged message outside the offsets that the final polls covered.
    Optional<RunVerdict> lostMessage() {
        List<Entry> lost = acknowledged.values().stream()
                .filter(it -> it.offset() < 0 || it.offset() >= furthestOffset)
                .toList();
        return lost.stream()
                .findFirst()
                .map(first -> RunVerdict.invalid(
                        "%s acknowledged message %d at offset %d of %s, but no node's final polls returned it%s."
                                .formatted(
                                        first.node(),
                                        first.message(),
                                        first.offset(),
                                        key,
                                        lost.size() == 1 ? "" : " or %d more of that log".formatted(lost.size() - 1)),
                        first.line(),
                        furthestPoll.isEmpty() ? first.line() : furthestPoll));
    }

    private void place(Entry entry) {
        Entry rival = byOffset.putIfAbsent(entry.offset(), entry);
        if (rival != null && rival.message() != entry.message()) {
            throw new RunAbortedException(RunVerdict.invalid(
                    "%s has message %d at offset %d of %s, where %s had message %d."
                            .formatted(
                                    entry.node(), entry.message(), entry.offset(), key, rival.node(), rival.message()),
                    rival.line(),
                    entry.line()));
        }
        Entry twin = byMessage.putIfAbsent(entry.message(), entry);
        if (twin != null && twin.offset() != entry.offset()) {
            throw new RunAbortedException(RunVerdict.invalid(
                    "%s has message %d at offset %d of %s, but %s had it at offset %d."
                            .formatted(entry.node(), entry.message(), entry.offset(), key, twin.node(), twin.offset()),
                    twin.line(),
                    entry.line()));
        }
    }

    /// Even a commit that failed shows that a client had processed the messages.
    void committed(RequestResponsePair commit, long offset) {
        commits.add(new Commit(offset, commit.call()));
    }

    void listed(RequestResponsePair listing, long offset) {
        listings.add(new Listing(offset, listing.end(), listing.node(), listing.line()));
    }

    /// Runs the checks that need the complete history.
    Optional<RunVerdict> mistake() {
        return Stream.of(
                        byOffset.values().stream().map(this::neverSent),
                        jumps.stream().map(this::skipped),
                        listings.stream().map(this::neverCommitted))
                .flatMap(Function.identity())
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Optional<RunVerdict> neverSent(Entry entry) {
        Send send = sends.get(entry.message());
        String returned = "%s returned message %d from %s".formatted(entry.node(), entry.message(), key);
        if (send == null) {
            return Optional.of(RunVerdict.invalid(returned + ", but no client had sent it there.", entry.line()));
        }
        return send.failed()
                ? Optional.of(RunVerdict.invalid(
                        returned + ", although a definite error had promised that it wasn't appended.",
                        send.line(),
                        entry.line()))
                : Optional.empty();
    }

    private Optional<RunVerdict> skipped(Jump jump) {
        return first(jump.from(), jump.to())
                .map(lost -> RunVerdict.invalid(
                        "%s's poll returned offset %d of %s but skipped message %d at offset %d."
                                .formatted(jump.node(), jump.to(), key, lost.message(), lost.offset()),
                        lost.line(),
                        jump.line()));
    }

    private Optional<RunVerdict> neverCommitted(Listing listing) {
        long processed = commits.stream()
                .filter(it -> it.call() < listing.end())
                .mapToLong(Commit::offset)
                .max()
                .orElse(-1);
        return first(processed + 1, listing.offset())
                .map(lost -> RunVerdict.invalid(
                        "%s listed offset %d of %s as committed, although no client had committed offset %d."
                                .formatted(listing.node(), listing.offset(), key, lost.offset()),
                        lost.line(),
                        listing.line()));
    }

    private Optional<Entry> first(long from, long before) {
        return Optional.ofNullable(byOffset.ceilingEntry(from))
                .map(Map.Entry::getValue)
                .filter(it -> it.offset() < before);
    }
}
