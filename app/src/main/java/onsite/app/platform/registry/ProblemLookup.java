package onsite.app.platform.registry;

import java.time.Instant;
import java.util.Optional;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.StoredSubmission;
import onsite.catalog.ProblemCatalog;
import onsite.exercise.ExerciseId;
import onsite.exercise.Problem;

/// Finds a coding problem among the built-in ones, or among those that one person pasted.
public record ProblemLookup(ProblemCatalog catalog, PastedProblems pasted) {
    public ProblemLookup(ProblemCatalog catalog, Journal journal) {
        this(catalog, new PastedProblems(journal));
    }

    /// Empty for any other kind of exercise.
    public Optional<Problem> find(ExerciseId id) {
        return catalog.problem(id).or(() -> pasted.find(id));
    }

    /// For a past submission or round: a pasted problem as it was then.
    public Optional<Problem> at(ExerciseId id, Instant time) {
        return catalog.problem(id).or(() -> pasted.at(id, time));
    }

    public Optional<Problem> of(StoredSubmission stored) {
        return at(stored.submission().exercise(), stored.at());
    }
}
