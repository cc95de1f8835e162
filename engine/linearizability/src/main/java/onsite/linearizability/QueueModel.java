package onsite.linearizability;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A first-in, first-out queue with `enqueue` and `dequeue`, which returns null if the queue is empty. `put`, `offer`,
/// `take` and `poll` work, too.
///
/// If all values are distinct, [FastQueueCheck] decides quickly. Otherwise, checking a long history may be intractable.
final class QueueModel implements SequentialModel<QueueModel.Items> {
    /// A persistent queue. Versions share their older items, so adding one takes constant time.
    ///
    /// @param last null if the queue is empty
    /// @param hash a polynomial hash of the items
    record Items(@Nullable Link last, int size, int hash) {
        private static final class Link {
            private final @Nullable Object item;
            private final @Nullable Link previous;

            Link(@Nullable Object item, @Nullable Link previous) {
                this.item = item;
                this.previous = previous;
            }
        }

        private Items with(@Nullable Object item) {
            return new Items(new Link(item, last), size + 1, hash * 31 + Objects.hashCode(item));
        }

        private @Nullable Object first() {
            Link link = Objects.requireNonNull(last);
            for (int i = 1; i < size; i++) {
                link = Objects.requireNonNull(link.previous);
            }
            return link.item;
        }

        private Items withoutFirst() {
            int weight = 1;
            for (int i = 1; i < size; i++) {
                weight *= 31;
            }
            int rest = hash - Objects.hashCode(first()) * weight;
            return new Items(size == 1 ? null : last, size - 1, rest);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            if (!(other instanceof Items that) || size != that.size) {
                return false;
            }
            Link one = last;
            Link two = that.last;
            for (int i = 0; i < size && one != two; i++) {
                if (one == null || two == null || !Objects.equals(one.item, two.item)) {
                    return false;
                }
                one = one.previous;
                two = two.previous;
            }
            return true;
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    @Override
    public Items start() {
        return new Items(null, 0, 0);
    }

    @Override
    public Optional<Items> step(Items state, Operation operation) {
        if (enqueues(operation)) {
            return Optional.of(state.with(operation.argument()));
        }
        if (state.size() == 0) {
            return operation.mayReturn(null) ? Optional.of(state) : Optional.empty();
        }
        return operation.mayReturn(state.first()) ? Optional.of(state.withoutFirst()) : Optional.empty();
    }

    static boolean enqueues(Operation operation) {
        return switch (operation.function()) {
            case "enqueue", "put", "offer" -> true;
            default -> false;
        };
    }

    /// Whether it's a `dequeue` that found the queue empty.
    @Override
    public boolean onlyReads(Operation operation) {
        return !enqueues(operation) && operation.finished() && operation.result() == null;
    }

    /// Leaving out a value doesn't change the order of the others. But an unfinished `dequeue` may
    /// have taken any value.
    @Override
    public List<List<Operation>> groups(List<Operation> operations) {
        return operations.stream().anyMatch(each -> !enqueues(each) && !each.finished())
                ? List.of(operations)
                : OperationPartitioner.by(
                        operations, each -> onlyReads(each) ? List.of() : List.of(new Value(value(each))));
    }

    static @Nullable Object value(Operation operation) {
        return enqueues(operation) ? operation.argument() : operation.result();
    }

    @Override
    public Projections projections(List<Operation> operations) {
        return FastQueueCheck.of(operations)
                .map(order -> order.projections(this))
                .orElseGet(() -> SequentialModel.super.projections(operations));
    }

    @Override
    public Optional<String> reason(List<Operation> all, List<Operation> proof, Operation last) {
        if (enqueues(last)) {
            return Optional.empty();
        }
        String client = "Client " + last.process() + " ";
        List<Operation> earlier = all.stream()
                .filter(each -> !each.equals(last) && each.call() < last.end())
                .toList();
        if (last.result() == null) {
            return inside(earlier, last)
                    .map(value -> client + "found the queue empty, but %s was in it the whole time.".formatted(value));
        }
        List<Operation> same = earlier.stream()
                .filter(each -> Objects.equals(value(each), last.result()))
                .toList();
        List<Operation> sources = same.stream().filter(QueueModel::enqueues).toList();
        String value = Value.text(last.result());
        if (sources.isEmpty()) {
            return Optional.of(client + did(last) + ", but nobody had enqueued it.");
        }
        if (sources.size() > 1) {
            return Optional.empty();
        }
        Optional<Operation> twice =
                same.stream().filter(each -> !enqueues(each)).findFirst();
        if (twice.isPresent()) {
            return Optional.of(client
                    + "dequeued %s, and so did client %d, but it was enqueued only once."
                            .formatted(value, twice.get().process()));
        }
        return inside(
                        earlier.stream()
                                .filter(each -> !enqueues(each) || each.before(sources.getFirst()))
                                .toList(),
                        last)
                .map(ahead -> client + did(last) + ", but " + ahead + " was ahead of it in the queue.");
    }

    /// Finds a value that was certainly in the queue throughout the operation.
    private static Optional<String> inside(List<Operation> earlier, Operation during) {
        if (earlier.stream().anyMatch(each -> !enqueues(each) && !each.finished())) {
            return Optional.empty();
        }
        return earlier.stream()
                .filter(QueueModel::enqueues)
                .filter(each -> each.before(during))
                .filter(each -> earlier.stream()
                        .filter(other -> !enqueues(other))
                        .noneMatch(other -> Objects.equals(other.result(), each.argument())))
                .max(Comparator.comparingInt(Operation::call))
                .map(each -> Value.text(each.argument()));
    }

    @Override
    public Optional<String> mistake(Operation operation) {
        return switch (operation.function()) {
            case "enqueue", "put", "offer" -> {
                if (operation.argument() == null) {
                    yield Optional.of(operation.function() + " needs a value");
                }
                yield Boolean.FALSE.equals(operation.result())
                        ? Optional.of("If the queue refused the value, the type must be fail, not ok")
                        : Optional.empty();
            }
            case "dequeue", "take", "poll" -> Optional.empty();
            default -> Optional.of("A queue has enqueue and dequeue, not " + operation.function());
        };
    }

    @Override
    public String did(Operation operation) {
        if (enqueues(operation)) {
            return "enqueued " + Value.text(operation.argument());
        }
        return operation.result() == null ? "found the queue empty" : "dequeued " + Value.text(operation.result());
    }
}
