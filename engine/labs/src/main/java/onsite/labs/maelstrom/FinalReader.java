package onsite.labs.maelstrom;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// Sends one node its final reads, pass after pass, until the workload needs no more or the node stops making
/// progress. So a node may lag, fail now and then, or return a little at a time.
final class FinalReader {
    /// Enough for a node that reads from `seq-kv`, which catches up with each read rather than with time.
    private static final int IDLE_PASSES_MIN = 25;

    private static final Duration PAUSE = Duration.ofMillis(40);

    private final String node;
    private final Workload workload;
    private final EventLoop loop;
    private final BiConsumer<ObjectNode, Consumer<RequestResponsePair>> client;
    private final Duration patience;
    private final long deadlineNanos;
    private long progressNanos;
    private int idlePasses;
    private Optional<RunVerdict> obstacle = Optional.empty();
    private boolean done;

    /// @param client sends a request to the node, and calls back when it has ended
    FinalReader(
            String node,
            Workload workload,
            RunSettings settings,
            EventLoop loop,
            BiConsumer<ObjectNode, Consumer<RequestResponsePair>> client) {
        this.node = node;
        this.workload = workload;
        this.loop = loop;
        this.client = client;
        this.patience = settings.recovery();
        this.progressNanos = loop.now();
        this.deadlineNanos = loop.now()
                + settings.timeLimit()
                        .multipliedBy(10)
                        .plus(patience)
                        .plusMinutes(1)
                        .toNanos();
    }

    void startPass() {
        List<ObjectNode> reads = workload.finalReads(node);
        done = reads.isEmpty();
        if (!done) {
            obstacle = Optional.empty();
            idlePasses++;
            sendNext(reads.iterator());
        }
    }

    private void sendNext(Iterator<ObjectNode> reads) {
        if (loop.now() > deadlineNanos) {
            obstacle = Optional.of(RunVerdict.unknown(
                    "%s's final reads took too long, so Onsite can't tell whether it caught up. Lower --rate."
                            .formatted(node)));
            done = true;
            return;
        }
        client.accept(reads.next(), read -> {
            if (workload.seeFinal(read)) {
                progressNanos = loop.now();
                idlePasses = 0;
            } else if (!read.isOk()) {
                obstacle = Optional.of(RunVerdict.unknown(
                        "At the end, %s, so Onsite can't tell whether it caught up.".formatted(read.failure()),
                        read.line()));
            }
            if (reads.hasNext() && !read.timedOut()) {
                sendNext(reads);
            } else {
                endPass(read.timedOut());
            }
        });
    }

    private void endPass(boolean timedOut) {
        done = idlePasses >= (timedOut ? 1 : IDLE_PASSES_MIN) && loop.now() - progressNanos >= patience.toNanos();
        if (!done) {
            loop.after(idlePasses == 0 ? 0 : PAUSE.toNanos(), this::startPass);
        }
    }

    boolean isDone() {
        return done;
    }

    /// Returns "unknown" if the workload still needs a read that the node didn't answer.
    Optional<RunVerdict> unanswered() {
        if (obstacle.isEmpty() || workload.finalReads(node).isEmpty()) {
            return Optional.empty();
        }
        return obstacle;
    }
}
