package onsite.linearizability;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A set with `add`, `remove`, `contains`, and `read`, which returns all elements as a list.
///
/// Unless somebody reads the whole set, each element is checked as a separate object ([Membership]).
final class SetModel implements SequentialModel<SetModel.Elements> {
    /// A bitset of the elements.
    ///
    /// @param numbers each element's bit index; shared by all states of one search, and not part of the state
    record Elements(BigInteger bits, Map<Value, Integer> numbers) {
        private int number(@Nullable Object element) {
            return numbers.computeIfAbsent(new Value(element), _ -> numbers.size());
        }

        private boolean contains(@Nullable Object element) {
            return bits.testBit(number(element));
        }

        private Elements with(BigInteger changed) {
            return new Elements(changed, numbers);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Elements that && bits.equals(that.bits);
        }

        @Override
        public int hashCode() {
            return bits.hashCode();
        }
    }

    @Override
    public Elements start() {
        return new Elements(BigInteger.ZERO, new HashMap<>());
    }

    @Override
    public Optional<Elements> step(Elements state, Operation operation) {
        if (operation.function().equals("read")) {
            return !operation.finished() || reads(state, operation) ? Optional.of(state) : Optional.empty();
        }
        Object element = operation.argument();
        return Membership.INSTANCE
                .step(Membership.value(state.contains(element)), operation)
                .map(then -> {
                    int number = state.number(element);
                    return state.with(
                            then.equals(Membership.IN)
                                    ? state.bits().setBit(number)
                                    : state.bits().clearBit(number));
                });
    }

    private static boolean reads(Elements state, Operation operation) {
        List<?> elements = elements(operation);
        return elements.size() == state.bits().bitCount()
                && new HashSet<>(elements).size() == elements.size()
                && elements.stream().allMatch(state::contains);
    }

    private static List<?> elements(Operation read) {
        return read.result() instanceof List<?> list ? list : List.of();
    }

    @Override
    public boolean onlyReads(Operation operation) {
        return operation.function().equals("read") || Membership.INSTANCE.onlyReads(operation);
    }

    /// One history for each element. A `read` becomes a `contains` in all of them.
    @Override
    public Projections projections(List<Operation> operations) {
        Map<Value, List<Operation>> byElement = new LinkedHashMap<>();
        List<Operation> reads = new ArrayList<>();
        for (Operation operation : operations) {
            if (!operation.function().equals("read")) {
                byElement
                        .computeIfAbsent(new Value(operation.argument()), _ -> new ArrayList<>())
                        .add(operation);
            } else if (operation.finished()) {
                reads.add(operation);
                elements(operation).forEach(each -> byElement.computeIfAbsent(new Value(each), _ -> new ArrayList<>()));
            }
        }
        for (Operation read : reads) {
            Set<Value> present = new HashSet<>();
            elements(read).forEach(each -> present.add(new Value(each)));
            byElement.forEach((element, part) -> part.add(new Operation(
                    read.process(),
                    "contains",
                    read.key(),
                    element.content(),
                    present.contains(element),
                    read.call(),
                    read.end())));
        }
        return new Projections(
                byElement.values().stream()
                        .map(part -> new Projection(Membership.INSTANCE, part))
                        .toList(),
                reads.isEmpty());
    }

    @Override
    public Optional<String> mistake(Operation operation) {
        return switch (operation.function()) {
            case "add", "remove" -> Optional.empty();
            case "contains" ->
                !operation.finished() || operation.result() instanceof Boolean
                        ? Optional.empty()
                        : Optional.of("contains returns true or false, not " + Value.text(operation.result()));
            case "read" ->
                !operation.finished() || operation.result() instanceof List<?>
                        ? Optional.empty()
                        : Optional.of("The read of a set returns a list, such as [1, 2], not "
                                + Value.text(operation.result()));
            default -> Optional.of("A set has add, remove, contains and read, not " + operation.function());
        };
    }

    @Override
    public String did(Operation operation) {
        return operation.function().equals("read")
                ? "read " + Value.text(operation.result())
                : Membership.INSTANCE.did(operation);
    }

    /// Models whether one element is in a set.
    ///
    /// `add` and `remove` may return whether they changed the set. Recorders often echo the element instead, which
    /// is ignored.
    static final class Membership extends SingleValueModel {
        static final Membership INSTANCE = new Membership();
        static final Value IN = new Value(true);
        private static final Value OUT = new Value(false);

        static Value value(boolean in) {
            return in ? IN : OUT;
        }

        @Override
        public Value start() {
            return OUT;
        }

        @Override
        Optional<Value> valueRead(Operation operation) {
            if (!(operation.result() instanceof Boolean yes)
                    || (!operation.function().equals("contains") && yes.equals(operation.argument()))) {
                return Optional.empty();
            }
            return Optional.of(value(operation.function().equals("add") != yes));
        }

        @Override
        Optional<Value> valueWritten(Operation operation) {
            return switch (operation.function()) {
                case "add" -> Optional.of(IN);
                case "remove" -> Optional.of(OUT);
                default -> Optional.empty();
            };
        }

        @Override
        public String did(Operation operation) {
            String element = Value.text(operation.argument());
            if (valueRead(operation).isEmpty()) {
                return (operation.function().equals("add") ? "added " : "removed ") + element;
            }
            boolean in = valueRead(operation).get().equals(IN);
            return switch (operation.function()) {
                case "add" -> in ? "found " + element : "added " + element;
                case "remove" -> in ? "removed " + element : "didn't find " + element;
                default -> in ? "found " + element : "didn't find " + element;
            };
        }

        @Override
        String putting(Value value, Operation like) {
            return (value.equals(IN) ? "added " : "removed ") + Value.text(like.argument());
        }
    }
}
