package onsite.linearizability;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A number that starts at 0. `read` returns it. `add`, `increment` and `decrement` change it by
/// their argument, or by 1 if they have none; in that case, they may return the new number.
final class CounterModel implements SequentialModel<Value> {
    private static final Value ZERO = new Value(0L);

    @Override
    public Value start() {
        return ZERO;
    }

    @Override
    public Optional<Value> unknown() {
        return Optional.of(SingleValueModel.UNKNOWN);
    }

    @Override
    public Optional<Value> step(Value state, Operation operation) {
        Optional<Long> seen = seen(operation);
        if (!(state.content() instanceof Long number)) {
            return Optional.of(seen.map(Value::new).orElse(state));
        }
        long then = number + change(operation);
        return seen.isPresent() && seen.get() != then ? Optional.empty() : Optional.of(new Value(then));
    }

    private static long change(Operation operation) {
        long by = operation.argument() instanceof Long number ? number : 1;
        return switch (operation.function()) {
            case "add", "increment", "inc" -> by;
            case "decrement", "dec" -> -by;
            default -> 0;
        };
    }

    /// Returns the counter's value after the operation, if it returned that. Recorders often echo the argument as
    /// the result, so the result is ignored if there was an argument.
    private static Optional<Long> seen(Operation operation) {
        return operation.argument() == null && operation.result() instanceof Long number
                ? Optional.of(number)
                : Optional.empty();
    }

    @Override
    public boolean onlyReads(Operation operation) {
        return operation.function().equals("read");
    }

    @Override
    public Optional<String> reason(List<Operation> all, List<Operation> proof, Operation last) {
        if (seen(last).isEmpty()) {
            return Optional.empty();
        }
        long least = change(last);
        long most = least;
        for (Operation each : all) {
            long change = change(each);
            if (each.before(last)) {
                least += change;
                most += change;
            } else if (!each.equals(last) && each.call() < last.end()) {
                least += Math.min(change, 0);
                most += Math.max(change, 0);
            }
        }
        long number = seen(last).get();
        if (number >= least && number <= most) {
            return Optional.empty();
        }
        String bound = least == most ? "" : number < least ? "at least " : "at most ";
        return Optional.of("Client %d %s, but the counter was %s%d by then."
                .formatted(last.process(), did(last), bound, number < least ? least : most));
    }

    @Override
    public Optional<String> mistake(Operation operation) {
        return switch (operation.function()) {
            case "read" ->
                operation.finished() ? number("The read of a counter returns", operation.result()) : Optional.empty();
            case "add", "increment", "inc", "decrement", "dec" ->
                operation.argument() == null
                        ? Optional.empty()
                        : number(operation.function() + " needs", operation.argument());
            default -> Optional.of("A counter has add, increment, decrement and read, not " + operation.function());
        };
    }

    private static Optional<String> number(String what, @Nullable Object value) {
        return value instanceof Long
                ? Optional.empty()
                : Optional.of(what + " a whole number, not " + Value.text(value));
    }

    @Override
    public String did(Operation operation) {
        return operation.function().equals("read")
                ? "read " + Value.text(operation.result())
                : "changed the counter to " + Value.text(operation.result());
    }
}
