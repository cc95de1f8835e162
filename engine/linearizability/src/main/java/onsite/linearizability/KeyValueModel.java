package onsite.linearizability;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A store with `put`, `append` and `get`. `append` adds to the end of a string. Some stores return
/// null for a key that doesn't exist, and others an empty string, so both are the same value here.
final class KeyValueModel extends SingleValueModel {
    @Override
    Optional<Value> valueRead(Operation operation) {
        return operation.function().equals("get") && operation.finished()
                ? Optional.of(value(operation.result()))
                : Optional.empty();
    }

    @Override
    Optional<Value> valueWritten(Operation operation) {
        return operation.function().equals("put") ? Optional.of(value(operation.argument())) : Optional.empty();
    }

    @Override
    public Optional<Value> step(Value state, Operation operation) {
        if (!appends(operation)) {
            return super.step(state, operation);
        }
        if (state.equals(UNKNOWN)) {
            return Optional.of(state);
        }
        String before = state.content() == null ? "" : state.content().toString();
        return Optional.of(value(before + operation.argument()));
    }

    private static Value value(@Nullable Object content) {
        return "".equals(content) ? Value.NULL : new Value(content);
    }

    private static boolean appends(Operation operation) {
        return operation.function().equals("append");
    }

    @Override
    public boolean onlyReads(Operation operation) {
        return operation.function().equals("get");
    }

    @Override
    public boolean mayExplain(Operation first, Operation second) {
        return appends(first) || appends(second) || super.mayExplain(first, second);
    }

    /// With appends, there's only one group, because their results depend on everything before them.
    @Override
    public List<List<Operation>> groups(List<Operation> operations) {
        return operations.stream().anyMatch(KeyValueModel::appends) ? List.of(operations) : super.groups(operations);
    }

    @Override
    public Optional<String> reason(List<Operation> all, List<Operation> proof, Operation last) {
        return all.stream().anyMatch(KeyValueModel::appends) ? Optional.empty() : super.reason(all, proof, last);
    }

    @Override
    public Optional<String> mistake(Operation operation) {
        return switch (operation.function()) {
            case "get", "put" -> Optional.empty();
            case "append" ->
                operation.argument() instanceof String
                        ? Optional.empty()
                        : Optional.of("append needs a string, such as \"a\", not " + Value.text(operation.argument()));
            default -> Optional.of("A kv has get, put and append, not " + operation.function());
        };
    }

    @Override
    public String did(Operation operation) {
        return switch (operation.function()) {
            case "get" -> "read " + named(operation, new Value(operation.result()));
            case "put" -> "wrote " + named(operation, new Value(operation.argument()));
            default -> "appended " + Value.text(operation.argument()) + " to " + operation.key();
        };
    }

    @Override
    String putting(Value value, Operation like) {
        return "written " + named(like, value);
    }
}
