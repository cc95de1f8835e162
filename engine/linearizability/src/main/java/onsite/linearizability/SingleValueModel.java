package onsite.linearizability;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The shared model of objects that hold one value, which operations read or replace.
abstract class SingleValueModel implements SequentialModel<Value> {
    /// A value that equals no other.
    static final Value UNKNOWN = new Value(new Object());

    /// Returns the value that the operation must have observed, if it reveals one.
    abstract Optional<Value> valueRead(Operation operation);

    /// Returns the value that the operation wrote, if it's a write.
    abstract Optional<Value> valueWritten(Operation operation);

    /// Returns a phrase to follow "nobody had", such as `written 5`.
    abstract String putting(Value value, Operation like);

    @Override
    public Value start() {
        return Value.NULL;
    }

    @Override
    public Optional<Value> unknown() {
        return Optional.of(UNKNOWN);
    }

    @Override
    public Optional<Value> step(Value state, Operation operation) {
        Optional<Value> found = valueRead(operation);
        if (found.isPresent() && !state.equals(UNKNOWN) && !state.equals(found.get())) {
            return Optional.empty();
        }
        return valueWritten(operation).or(() -> found).or(() -> Optional.of(state));
    }

    @Override
    public boolean onlyReads(Operation operation) {
        return valueWritten(operation).isEmpty();
    }

    @Override
    public boolean mayExplain(Operation first, Operation second) {
        return valueWritten(first).isPresent() && valueWritten(first).equals(valueRead(second));
    }

    /// Groups operations by value: dropping a value with all its reads and writes doesn't affect the others.
    @Override
    public List<List<Operation>> groups(List<Operation> operations) {
        return OperationPartitioner.by(
                operations,
                each -> Stream.concat(valueRead(each).stream(), valueWritten(each).stream())
                        .toList());
    }

    @Override
    public Optional<String> reason(List<Operation> all, List<Operation> proof, Operation last) {
        if (valueRead(last).isEmpty()) {
            return Optional.empty();
        }
        Value value = valueRead(last).get();
        List<Operation> sources = all.stream()
                .filter(each -> !each.equals(last) && each.call() < last.end())
                .filter(each -> valueWritten(each).filter(value::equals).isPresent())
                .toList();
        String nobody = "nobody had " + putting(value, last);
        if (sources.isEmpty() && !value.equals(start())) {
            return Optional.of("Client %d %s, but %s.".formatted(last.process(), did(last), nobody));
        }
        return latest(proof, sources, last, value)
                .or(() -> latest(all, sources, last, value))
                .map(other -> "Client %d %s after %s %s, and %s%s."
                        .formatted(
                                last.process(),
                                did(last),
                                other.process() == last.process() ? "it" : "client " + other.process(),
                                had(other),
                                nobody,
                                sources.isEmpty() ? "" : " again"));
    }

    /// An operation that shows that the value was gone for good before the last operation started.
    private Optional<Operation> latest(List<Operation> among, List<Operation> sources, Operation last, Value value) {
        return among.stream()
                .filter(each -> each.before(last))
                .filter(each -> valueWritten(each)
                        .or(() -> valueRead(each))
                        .filter(v -> !v.equals(value))
                        .isPresent())
                .filter(each -> sources.stream().allMatch(source -> source.before(each)))
                .max(Comparator.comparingInt(Operation::end));
    }

    private String had(Operation operation) {
        String did = did(operation);
        if (did.startsWith("wrote ")) {
            return "had written " + did.substring("wrote ".length());
        }
        return did.startsWith("didn't find ") ? "hadn't found " + did.substring("didn't find ".length()) : "had " + did;
    }

    /// Such as `5`, or `x = 5` if there are several objects.
    static String named(Operation operation, Value value) {
        return operation.key().isEmpty() ? value.toString() : operation.key() + " = " + value;
    }
}
