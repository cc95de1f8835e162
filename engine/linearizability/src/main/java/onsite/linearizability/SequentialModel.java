package onsite.linearizability;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The sequential specification of an object: how it behaves with one client at a time.
///
/// [#start] and [#step] are enough to check any object. The other methods make checks faster and explanations shorter.
///
/// @param <S> an immutable state with `equals` and `hashCode`
public interface SequentialModel<S> {
    /// The models that the command line knows, by name.
    static Map<String, SequentialModel<?>> byName() {
        return Map.of(
                "register", new RegisterModel(false),
                "cas-register", new RegisterModel(true),
                "kv", new KeyValueModel(),
                "queue", new QueueModel(),
                "set", new SetModel(),
                "counter", new CounterModel());
    }

    S start();

    /// The state after the operation, or empty if the operation can't return its result in this
    /// state. If it hasn't [finished][Operation#finished], any result will do.
    Optional<S> step(S state, Operation operation);

    /// Whether the operation leaves every state as it is.
    default boolean onlyReads(Operation operation) {
        return false;
    }

    /// Returns a wildcard state that allows whatever any real state allows.
    default Optional<S> unknown() {
        return Optional.empty();
    }

    /// Whether the first operation could be the reason for the result of the second one.
    default boolean mayExplain(Operation first, Operation second) {
        return true;
    }

    /// Splits the operations so that each group can be left out: if a history is linearizable, then
    /// it's still linearizable without the group.
    default List<List<Operation>> groups(List<Operation> operations) {
        return List.of(operations);
    }

    /// Smaller histories that are easier to check. The whole history is linearizable only if each
    /// of them is.
    default Projections projections(List<Operation> operations) {
        return new Projections(List.of(), false);
    }

    /// @param sufficient whether the whole history is linearizable if all parts are
    record Projections(List<Projection> parts, boolean sufficient) {}

    /// @param model how this part behaves
    record Projection(SequentialModel<?> model, List<Operation> operations) {}

    /// Describes why an operation is invalid for this kind of object, in a sentence.
    default Optional<String> mistake(Operation operation) {
        return Optional.empty();
    }

    /// Explains why the last operation of a violation is impossible, in a sentence; empty if no simple reason
    /// exists.
    ///
    /// @param all the object's whole history
    /// @param proof the counterexample
    default Optional<String> reason(List<Operation> all, List<Operation> proof, Operation last) {
        return Optional.empty();
    }

    /// Describes what the client did, such as `read 5`.
    default String did(Operation operation) {
        return "got " + Value.text(operation.result()) + " from " + operation.function();
    }
}
