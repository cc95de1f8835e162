package onsite.app.platform.problemlists;

import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Picks a random problem from a list, preferring unsolved ones.
public final class RandomProblemPicker {
    private RandomProblemPicker() {}

    public static Optional<FilteredProblemList.Row> of(List<FilteredProblemList.Row> rows, RandomGenerator random) {
        List<FilteredProblemList.Row> unsolved = rows.stream()
                .filter(row -> row.state() != ProblemQuery.State.SOLVED)
                .toList();
        List<FilteredProblemList.Row> chosen = unsolved.isEmpty() ? rows : unsolved;
        return chosen.isEmpty() ? Optional.empty() : Optional.of(chosen.get(random.nextInt(chosen.size())));
    }
}
