package onsite.labs.maelstrom;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// The network. It delays messages between servers, and drops those that cross a partition.
/// Partitions separate only nodes: every node always reaches the clients and the services.
final class MessageRouter {
    static final Pattern CLIENT = Pattern.compile("c\\d{1,9}");

    /// Caps unread messages, because they're buffered in our memory.
    private static final long BACKLOG_BYTES_MAX = 64L << 20;

    private static final int BYTES_PER_MESSAGE = 100;

    private final EventLoop loop;
    private final RunSettings.Links links;
    private final List<String> names;
    private final Random random;
    private final RunListener listener;
    private final BuiltInServices services;
    private final Map<String, Consumer<Delivery>> nodes = new HashMap<>();
    private final Map<String, AtomicLong> unread = new HashMap<>();
    private final AtomicLong backlog = new AtomicLong();
    private Set<String> cutOff = Set.of();
    private boolean healed;
    private long ids;
    private long messages;
    private long dropped;
    private int partitions;

    /// @param read to be called once the node has consumed the line, from any thread
    record Delivery(String line, Runnable read) {}

    MessageRouter(EventLoop loop, RunSettings.Links links, List<String> names, Random random, RunListener listener) {
        this.loop = loop;
        this.links = links;
        this.names = List.copyOf(names);
        this.random = random;
        this.listener = listener;
        this.services = new BuiltInServices(loop::now, random);
    }

    void connect(String node, Consumer<Delivery> input) {
        nodes.put(node, input);
    }

    void fromClient(MessageEnvelope message) {
        listener.sent(() -> logLine(message));
        toNode(message, /* delayNanos= */ 0);
    }

    /// Routes a line that a node printed.
    ///
    /// @return the message, if it's for a client
    Optional<MessageEnvelope> fromNode(String node, String line) {
        MessageEnvelope message = MessageEnvelope.parse(node, line);
        if (!nodes.containsKey(message.src()) && !CLIENT.matcher(message.src()).matches()) {
            throw MessageEnvelope.misprint(node, line, "a message whose \"src\" isn't the node_id from init");
        }
        listener.sent(() -> logLine(message));
        if (CLIENT.matcher(message.dest()).matches()) {
            listener.received(() -> logLine(message));
            return Optional.of(message);
        }
        messages++;
        if (nodes.containsKey(message.dest())) {
            if (cutOff.contains(node) == cutOff.contains(message.dest())) {
                toNode(message, delay());
            } else {
                dropped++;
            }
        } else if (!nodes.containsKey(message.src())) {
            throw MessageEnvelope.misprint(node, line, "a client's request for somebody who isn't a node");
        } else if (BuiltInServices.NAMES.contains(message.dest())) {
            toService(message, line);
        } else if (message.body().hasNonNull("msg_id")) {
            reply(message.reply(ErrorCode.NODE_NOT_FOUND.body("There is no node " + message.dest())));
        } else {
            throw MessageEnvelope.misprint(
                    node,
                    line,
                    "a message for \"%s\", which doesn't exist".formatted(MessageJson.shown(message.dest())));
        }
        return Optional.empty();
    }

    /// Queues the line rather than its JSON tree, which is many times larger.
    private void toService(MessageEnvelope message, String line) {
        String src = message.src();
        Runnable read = reserve(message.dest(), line);
        loop.after(delay(), () -> {
            read.run();
            MessageEnvelope request = MessageEnvelope.parse(src, line);
            listener.received(() -> logLine(request));
            messages++;
            reply(request.reply(services.answer(request)));
        });
    }

    private void reply(MessageEnvelope response) {
        listener.sent(() -> logLine(response));
        toNode(response, delay());
    }

    private String logLine(MessageEnvelope message) {
        return String.format(
                Locale.ROOT, "%.3f s, %s to %s: %s", loop.now() / 1e9, message.src(), message.dest(), message.body());
    }

    private void toNode(MessageEnvelope message, long delayNanos) {
        String dest = message.dest();
        Consumer<Delivery> input = Objects.requireNonNull(nodes.get(dest));
        Delivery delivery = delivery(message);
        Runnable arrive = () -> {
            listener.received(() -> logLine(MessageEnvelope.parse(dest, delivery.line())));
            input.accept(delivery);
        };
        if (delayNanos == 0) {
            arrive.run();
        } else {
            loop.after(delayNanos, arrive);
        }
    }

    private Delivery delivery(MessageEnvelope message) {
        String line = message.line(ids++);
        return new Delivery(line, reserve(message.dest(), line));
    }

    private Runnable reserve(String dest, String line) {
        long bytes = line.length() + (long) BYTES_PER_MESSAGE;
        AtomicLong waiting = unread.computeIfAbsent(dest, _ -> new AtomicLong());
        waiting.addAndGet(bytes);
        if (backlog.addAndGet(bytes) > BACKLOG_BYTES_MAX) {
            String worst = Collections.max(
                            unread.entrySet(),
                            Comparator.comparingLong(it -> it.getValue().get()))
                    .getKey();
            throw new RunAbortedException(
                    RunVerdict.unknown(
                            "%d MB of messages piled up, most of them for %s, so the nodes send faster than it reads."
                                    .formatted(BACKLOG_BYTES_MAX >> 20, worst)),
                    worst);
        }
        return () -> {
            waiting.addAndGet(-bytes);
            backlog.addAndGet(-bytes);
        };
    }

    private long delay() {
        double factor = switch (links.distribution()) {
            case CONSTANT -> 1;
            case UNIFORM -> random.nextDouble(2);
            case EXPONENTIAL -> random.nextExponential();
        };
        return (long) (factor * links.latency().toNanos());
    }

    /// Alternates between partitioning and healing the network until [#heal]. The first partition comes within half
    /// of the time limit.
    void startPartitions(Duration timeLimit) {
        links.partitionInterval()
                .ifPresent(interval -> loop.after(
                        around(Math.min(interval.toNanos(), timeLimit.toNanos() / 3)), () -> flip(interval)));
    }

    private void flip(Duration interval) {
        if (healed) {
            return;
        }
        if (cutOff.isEmpty()) {
            partition();
        } else {
            cutOff = Set.of();
        }
        loop.after(around(interval.toNanos()), () -> flip(interval));
    }

    /// Cuts off up to half of the nodes.
    void partition() {
        if (names.size() > 1) {
            var shuffled = new ArrayList<>(names);
            Collections.shuffle(shuffled, random);
            cutOff = Set.copyOf(shuffled.subList(0, 1 + random.nextInt(names.size() / 2)));
            partitions++;
        }
    }

    private long around(long nanos) {
        return (long) (nanos * random.nextDouble(0.5, 1.5));
    }

    void heal() {
        healed = true;
        cutOff = Set.of();
    }

    RunReport.Traffic traffic() {
        return new RunReport.Traffic(messages, dropped, partitions);
    }
}
