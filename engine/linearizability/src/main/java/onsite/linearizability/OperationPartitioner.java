package onsite.linearizability;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// Groups operations that share a value, directly or transitively, with union-find.
final class OperationPartitioner {
    private final Map<Object, Object> parents = new HashMap<>();

    private OperationPartitioner() {}

    static List<List<Operation>> by(List<Operation> operations, Function<Operation, List<?>> values) {
        var groups = new OperationPartitioner();
        Map<Object, List<Operation>> result = new LinkedHashMap<>();
        for (Operation operation : operations) {
            List<?> shared = values.apply(operation);
            shared.forEach(value -> groups.join(value, shared.getFirst()));
        }
        for (Operation operation : operations) {
            List<?> shared = values.apply(operation);
            Object group = shared.isEmpty() ? operation : groups.root(shared.getFirst());
            result.computeIfAbsent(group, _ -> new ArrayList<>()).add(operation);
        }
        return List.copyOf(result.values());
    }

    private void join(Object one, Object other) {
        parents.put(root(one), root(other));
    }

    private Object root(Object value) {
        Object at = value;
        Object parent = parents.getOrDefault(at, at);
        while (!parent.equals(at)) {
            Object above = parents.getOrDefault(parent, parent);
            parents.put(at, above);
            at = parent;
            parent = above;
        }
        return at;
    }
}
