package onsite.labs.rules.toolkit;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import org.jspecify.annotations.Nullable;

/// An online linearizability check: tracks every state that a correct n1 could be in, and finds the first response that
/// fits none.
///
/// Concurrent requests may take effect in any order, and one that a crash interrupts may take effect or not. A request
/// is only applied early if a later one needs that (Lowe, "Testing for Linearizability", 2017). Unlike in
/// [ConsistencyChecks#linearizable], the model sees timestamps, and writes its own error messages.
///
/// @param <S> an immutable value
public final class PossibleStatesChecker<S> {
    private static final int CASES_MAX = 5_000;

    /// The possible states after a request.
    ///
    /// @param objection the error message if there are none
    public record Next<S>(List<S> states, String objection) {
        public static <S> Next<S> of(S state) {
            return new Next<>(List.of(state), "");
        }

        public static <S> Next<S> anyOf(List<S> states) {
            return new Next<>(states, "");
        }

        public static <S> Next<S> wrong(String sentence, Object... values) {
            return new Next<>(List.of(), RuleViolation.format(sentence, values));
        }
    }

    /// @param applied the start positions of pending requests that have already taken effect
    /// @param stateHash kept, because a state may hold the whole history, and a case is hashed many times
    private record Case<S>(int stateHash, S state, Set<Integer> applied) {
        Case(S state, Set<Integer> applied) {
            this(state.hashCode(), state, applied);
        }

        @Override
        public int hashCode() {
            return 31 * stateHash + applied.hashCode();
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Case<?> it && applied.equals(it.applied) && state.equals(it.state);
        }
    }

    private final BiFunction<S, CompletedRequest, Next<S>> model;
    private Set<Case<S>> cases = new LinkedHashSet<>();
    private String objection = "";

    private PossibleStatesChecker(S first, BiFunction<S, CompletedRequest, Next<S>> model) {
        this.model = model;
        cases.add(new Case<>(first, Set.of()));
    }

    /// @param model also gets requests without a response, and returns their possible effects
    public static <S> Optional<RuleViolation> check(
            SimulatedRun run, S first, BiFunction<S, CompletedRequest, Next<S>> model) {
        List<CompletedRequest> answers = run.answers(it -> !it.isRefused()).stream()
                .map(ServerCrashes.of(run)::untilItsCrash)
                .sorted(Comparator.comparingInt(CompletedRequest::end))
                .toList();
        int[] earliestStart = earliestStarts(answers);
        var possible = new PossibleStatesChecker<>(first, model);
        for (int i = 0; i < answers.size(); i++) {
            CompletedRequest ending = answers.get(i);
            List<CompletedRequest> open = new ArrayList<>();
            for (int later = i; later < answers.size() && earliestStart[later] < ending.end(); later++) {
                if (answers.get(later).start() < ending.end()) {
                    open.add(answers.get(later));
                }
            }
            if (!possible.end(ending, open)) {
                run.leaveUndecided();
                return Optional.empty();
            }
            if (possible.cases.isEmpty()) {
                return RuleViolation.in(ending).because(possible.objection);
            }
        }
        return Optional.empty();
    }

    /// For each index, the earliest start from there on.
    private static int[] earliestStarts(List<CompletedRequest> answers) {
        int[] starts = new int[answers.size()];
        int earliest = Integer.MAX_VALUE;
        for (int i = answers.size() - 1; i >= 0; i--) {
            earliest = Math.min(earliest, answers.get(i).start());
            starts[i] = earliest;
        }
        return starts;
    }

    /// @param open begins with `ending`
    /// @return false if there are too many cases
    private boolean end(CompletedRequest ending, List<CompletedRequest> open) {
        var todo = new ArrayDeque<>(cases);
        var seen = new HashSet<>(cases);
        cases = new LinkedHashSet<>();
        objection = "";
        while (!todo.isEmpty() && seen.size() <= CASES_MAX) {
            Case<S> each = todo.remove();
            var others = new HashSet<>(each.applied());
            boolean applied = others.remove(ending.startPosition());
            if (applied || !ending.isOk()) {
                cases.add(new Case<>(each.stateHash(), each.state(), others));
            }
            if (!applied) {
                successors(each, open).stream().filter(seen::add).forEach(todo::add);
            }
        }
        return todo.isEmpty();
    }

    private List<Case<S>> successors(Case<S> from, List<CompletedRequest> open) {
        var found = new ArrayList<Case<S>>();
        for (CompletedRequest answer : open) {
            var applied = new HashSet<>(from.applied());
            if (applied.add(answer.startPosition())) {
                Next<S> next = model.apply(from.state(), answer);
                next.states().forEach(state -> found.add(new Case<>(state, applied)));
                if (objection.isEmpty() && answer.equals(open.getFirst())) {
                    objection = next.objection();
                }
            }
        }
        return found;
    }
}
