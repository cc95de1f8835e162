package onsite.linearizability;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Checks a queue's history without a search, if every value was enqueued only once.
///
/// Such a history is wrong in one of four ways, or not at all (Henzinger, Sezgin and Vafeiadis, "Aspect-Oriented
/// Linearizability Proofs", 2013): a value was never enqueued, was dequeued twice, or was dequeued out of order, or the
/// queue seemed empty when it wasn't. This class finds the operations behind the first such case. A search then
/// confirms it, because an unfinished `dequeue` may explain everything.
final class FastQueueCheck {
    private final Map<Value, Item> items = new HashMap<>();
    private final List<Operation> empty = new ArrayList<>();
    private final List<Operation> unfinished = new ArrayList<>();

    /// The operations on a value that was dequeued twice, or without being enqueued.
    private List<Operation> strange = List.of();

    private FastQueueCheck() {}

    private record Item(Operation enqueue, @Nullable Operation dequeue) {
        /// The position from which the value was in the queue, unless a dequeue was already taking it.
        int in() {
            return enqueue.end();
        }

        /// The position until which no dequeue had taken it.
        int out() {
            return dequeue == null ? Operation.NEVER : dequeue.call();
        }

        Stream<Operation> operations() {
            return Stream.concat(Stream.of(enqueue), Stream.ofNullable(dequeue));
        }
    }

    /// Empty if a value was enqueued more than once.
    static Optional<FastQueueCheck> of(List<Operation> operations) {
        var order = new FastQueueCheck();
        for (Operation each : operations) {
            if (QueueModel.enqueues(each)
                    && order.items.put(new Value(each.argument()), new Item(each, null)) != null) {
                return Optional.empty();
            }
        }
        operations.stream().filter(each -> !QueueModel.enqueues(each)).forEach(order::dequeue);
        return Optional.of(order);
    }

    private void dequeue(Operation dequeue) {
        if (!dequeue.finished()) {
            unfinished.add(dequeue);
        } else if (dequeue.result() == null) {
            empty.add(dequeue);
        } else {
            var value = new Value(dequeue.result());
            Item item = items.get(value);
            if (item == null) {
                strange = List.of(dequeue);
            } else if (item.dequeue != null || dequeue.before(item.enqueue)) {
                strange = Stream.concat(item.operations(), Stream.of(dequeue)).toList();
            } else {
                items.put(value, new Item(item.enqueue, dequeue));
            }
        }
    }

    SequentialModel.Projections projections(QueueModel model) {
        List<Operation> suspects = Stream.of(strange, tooEarly(), notEmpty())
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(List.of());
        if (suspects.isEmpty()) {
            return new SequentialModel.Projections(List.of(), true);
        }
        List<Operation> part = Stream.concat(suspects.stream(), unfinished.stream())
                .sorted(Comparator.comparingInt(Operation::call))
                .toList();
        return new SequentialModel.Projections(List.of(new SequentialModel.Projection(model, part)), false);
    }

    /// Finds a FIFO violation: a later value was dequeued before any dequeue of an earlier one began.
    private List<Operation> tooEarly() {
        List<Item> byStart = sorted(Comparator.comparingInt(item -> item.enqueue.call()));
        List<Item> byEnd = sorted(Comparator.comparingInt(Item::in));
        Item latest = null;
        int next = 0;
        for (Item second : byStart) {
            while (byEnd.get(next).in() < second.enqueue.call()) {
                Item first = byEnd.get(next++);
                latest = latest == null || first.out() > latest.out() ? first : latest;
            }
            if (latest != null && second.dequeue != null && second.dequeue.end() < latest.out()) {
                return Stream.concat(latest.operations(), second.operations()).toList();
            }
        }
        return List.of();
    }

    /// Finds a `dequeue` that returned nothing, with the values that were in the queue at the time.
    private List<Operation> notEmpty() {
        TreeMap<Integer, Integer> filled = new TreeMap<>();
        for (Item item : sorted(Comparator.comparingInt(Item::in))) {
            Map.Entry<Integer, Integer> last = filled.lastEntry();
            if (last != null && item.in() < last.getValue()) {
                filled.put(last.getKey(), Math.max(last.getValue(), item.out()));
            } else if (item.in() < item.out()) {
                filled.put(item.in(), item.out());
            }
        }
        for (Operation dequeue : empty) {
            Map.Entry<Integer, Integer> around = filled.floorEntry(dequeue.call());
            if (around != null && dequeue.end() < around.getValue()) {
                return Stream.concat(
                                Stream.of(dequeue),
                                items.values().stream()
                                        .filter(item -> item.in() < dequeue.end())
                                        .filter(item -> item.out() > dequeue.call())
                                        .flatMap(Item::operations))
                        .toList();
            }
        }
        return List.of();
    }

    private List<Item> sorted(Comparator<Item> order) {
        return items.values().stream().sorted(order).toList();
    }
}
