package onsite.labs.rules;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import onsite.labs.world.Answer;
import onsite.labs.world.Mistake;
import onsite.labs.world.Run;

/// An online linearizability check: tracks every state that a correct n1 could be in, and finds the first response that
/// fits none.
///
/// Concurrent requests may take effect in any order, and one that a crash interrupts may take effect or not. A request
/// is only applied early if a later one needs that (Lowe, "Testing for Linearizability", 2017). Unlike in
/// [Checks#linearizable], the model sees timestamps, and writes its own error messages.
///
/// @param <S> an immutable value
final class PossibleStates<S> {
    private static final int CASES_MAX = 5_000;

    /// The possible states after a request.
    ///
    /// @param objection the error message if there are none
    record Next<S>(List<S> states, String objection) {
        static <S> Next<S> of(S state) {
            return new Next<>(List.of(state), "");
        }

        static <S> Next<S> anyOf(List<S> states) {
            return new Next<>(states, "");
        }

        static <S> Next<S> wrong(String sentence) {
            return new Next<>(List.of(), sentence);
        }
    }

    /// @param applied the start positions of pending requests that have already taken effect
    private record Case<S>(S state, Set<Integer> applied) {}

    private final BiFunction<S, Answer, Next<S>> model;
    private Set<Case<S>> cases = new LinkedHashSet<>();
    private String objection = "";

    private PossibleStates(S first, BiFunction<S, Answer, Next<S>> model) {
        this.model = model;
        cases.add(new Case<>(first, Set.of()));
    }

    /// @param model also gets requests without a response, and returns their possible effects
    static <S> Optional<Mistake> check(Run run, S first, BiFunction<S, Answer, Next<S>> model) {
        List<Answer> answers = run.answers().stream()
                .filter(it -> it.outcome() != Answer.Outcome.REFUSED)
                .map(Downtime.of(run)::untilItsCrash)
                .sorted(Comparator.comparingInt(Answer::end))
                .toList();
        var possible = new PossibleStates<>(first, model);
        for (int i = 0; i < answers.size(); i++) {
            Answer ending = answers.get(i);
            List<Answer> open = answers.subList(i, answers.size()).stream()
                    .filter(it -> it.start() < ending.end())
                    .toList();
            if (!possible.end(ending, open)) {
                run.leaveUndecided();
                return Optional.empty();
            }
            if (possible.cases.isEmpty()) {
                return Optional.of(Mistake.in(ending, possible.objection));
            }
        }
        return Optional.empty();
    }

    /// @param open begins with `ending`
    /// @return false if there are too many cases
    private boolean end(Answer ending, List<Answer> open) {
        var todo = new ArrayDeque<>(cases);
        var seen = new HashSet<>(cases);
        cases = new LinkedHashSet<>();
        objection = "";
        while (!todo.isEmpty() && seen.size() <= CASES_MAX) {
            Case<S> each = todo.remove();
            var others = new HashSet<>(each.applied());
            boolean applied = others.remove(ending.startPosition());
            if (applied || !ending.isOk()) {
                cases.add(new Case<>(each.state(), others));
            }
            if (!applied) {
                successors(each, open).stream().filter(seen::add).forEach(todo::add);
            }
        }
        return todo.isEmpty();
    }

    private List<Case<S>> successors(Case<S> from, List<Answer> open) {
        var found = new ArrayList<Case<S>>();
        for (Answer answer : open) {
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
