package onsite.linearizability;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Checks the operations on one object.
record SingleObjectChecker<S>(SequentialModel<S> model, SearchBudget budget) {
    /// @param all the object's whole history
    LinearizabilityResult check(List<Operation> all) {
        SequentialModel.Projections projections = model.projections(all);
        boolean undecided = false;
        for (SequentialModel.Projection part : projections.parts()) {
            switch (new SingleObjectChecker<>(part.model(), budget).search(all, part.operations())) {
                case LinearizabilityResult.Violation violation -> {
                    return violation;
                }
                case LinearizabilityResult.Undecided _ -> undecided = true;
                case LinearizabilityResult.Linearizable _ -> {}
            }
        }
        if (projections.sufficient()) {
            return undecided ? new LinearizabilityResult.Undecided() : new LinearizabilityResult.Linearizable();
        }
        return search(all, all);
    }

    private LinearizabilityResult search(List<Operation> all, List<Operation> part) {
        var search = new LinearizationFinder<>(model, useful(part));
        return switch (search.from(model.start(), budget)) {
            case FOUND -> new LinearizabilityResult.Linearizable();
            case GAVE_UP -> new LinearizabilityResult.Undecided();
            case NONE ->
                violation(all, part, new CounterexampleShrinker<>(model, budget).shrink(part, search.stuckAt()));
        };
    }

    /// Drops the groups in which no operation finished. Any valid order stays valid without them.
    private List<Operation> useful(List<Operation> part) {
        if (part.stream().allMatch(Operation::finished)) {
            return part;
        }
        List<Operation> useful = new ArrayList<>();
        for (List<Operation> group : model.groups(part)) {
            if (group.stream().anyMatch(Operation::finished)) {
                useful.addAll(group);
            }
        }
        return useful;
    }

    /// Shows the operations as they were recorded, and not as projections and shrinking changed
    /// them.
    private LinearizabilityResult violation(List<Operation> all, List<Operation> part, List<Operation> shrunk) {
        Set<Integer> calls = shrunk.stream().map(Operation::call).collect(Collectors.toSet());
        List<Operation> proof =
                part.stream().filter(each -> calls.contains(each.call())).toList();
        int end = shrunk.stream()
                .filter(Operation::finished)
                .mapToInt(Operation::end)
                .max()
                .orElseThrow();
        Operation last =
                proof.stream().filter(each -> each.end() == end).findAny().orElseThrow();
        return new LinearizabilityResult.Violation(
                model.reason(part, proof, last)
                        .orElseGet(() -> "No order of these operations explains why client %d %s."
                                .formatted(last.process(), model.did(last))),
                all.stream().filter(each -> calls.contains(each.call())).toList());
    }
}
