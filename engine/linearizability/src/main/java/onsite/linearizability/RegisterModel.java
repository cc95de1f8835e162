package onsite.linearizability;

import java.util.List;
import java.util.Optional;

/// `read` returns the last value that `write` wrote; null at first. With `cas`, which takes `[from,
/// to]`, it's an atomic reference: the result `false` means that the register didn't hold `from`.
/// Any other result means that it did, and now holds `to`.
final class RegisterModel extends SingleValueModel {
    private final boolean cas;

    RegisterModel(boolean cas) {
        this.cas = cas;
    }

    @Override
    Optional<Value> valueRead(Operation operation) {
        return switch (operation.function()) {
            case "read" -> operation.finished() ? Optional.of(new Value(operation.result())) : Optional.empty();
            case "cas" -> refused(operation) ? Optional.empty() : pair(operation, 0);
            default -> Optional.empty();
        };
    }

    @Override
    Optional<Value> valueWritten(Operation operation) {
        return switch (operation.function()) {
            case "write" -> Optional.of(new Value(operation.argument()));
            case "cas" -> refused(operation) ? Optional.empty() : pair(operation, 1);
            default -> Optional.empty();
        };
    }

    private static boolean refused(Operation operation) {
        return operation.function().equals("cas") && Boolean.FALSE.equals(operation.result());
    }

    private static Optional<Value> pair(Operation operation, int index) {
        return Value.pair(operation.argument()).map(pair -> new Value(pair.get(index)));
    }

    @Override
    public Optional<Value> step(Value state, Operation operation) {
        return refused(operation) && pair(operation, 0).filter(state::equals).isPresent()
                ? Optional.empty()
                : super.step(state, operation);
    }

    /// With a failed `cas`, there's only one group, because it depends on all other values.
    @Override
    public List<List<Operation>> groups(List<Operation> operations) {
        return operations.stream().anyMatch(RegisterModel::refused) ? List.of(operations) : super.groups(operations);
    }

    @Override
    public Optional<String> mistake(Operation operation) {
        return switch (operation.function()) {
            case "read", "write" -> Optional.empty();
            case "cas" -> {
                if (!cas) {
                    yield Optional.of("A register has no cas. Use the model cas-register");
                }
                yield Value.pair(operation.argument()).isPresent()
                        ? Optional.empty()
                        : Optional.of("cas needs two values, such as [1, 2], not " + Value.text(operation.argument()));
            }
            default ->
                Optional.of("A register has %s, not %s"
                        .formatted(cas ? "read, write and cas" : "read and write", operation.function()));
        };
    }

    @Override
    public String did(Operation operation) {
        if (operation.function().equals("cas")) {
            return "%s %s from %s to %s"
                    .formatted(
                            refused(operation) ? "couldn't change" : "changed",
                            operation.key().isEmpty() ? "the value" : operation.key(),
                            pair(operation, 0).orElse(Value.NULL),
                            pair(operation, 1).orElse(Value.NULL));
        }
        return operation.function().equals("read")
                ? "read " + named(operation, new Value(operation.result()))
                : "wrote " + named(operation, new Value(operation.argument()));
    }

    @Override
    String putting(Value value, Operation like) {
        return "written " + named(like, value);
    }
}
