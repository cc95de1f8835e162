package onsite.app.practice;

import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Picks a random problem from a list, preferring unsolved ones.
public final class RandomProblem {
    private RandomProblem() {}

    public static Optional<ProblemList.Row> of(List<ProblemList.Row> rows, RandomGenerator random) {
        List<ProblemList.Row> unsolved = rows.stream()
                .filter(row -> row.state() != ProblemQuery.State.SOLVED)
                .toList();
        List<ProblemList.Row> chosen = unsolved.isEmpty() ? rows : unsolved;
        return chosen.isEmpty() ? Optional.empty() : Optional.of(chosen.get(random.nextInt(chosen.size())));
    }
}
