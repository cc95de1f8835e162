package onsite.judge.verify;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import onsite.catalog.EquivalentMutant;

/// Tracks which of a package's declared equivalent mutants survived. One entry covers every occurrence of its line.
final class EquivalentMutantTracker {
    private final List<EquivalentMutant> entries;
    private final Set<EquivalentMutant> alive = new HashSet<>();
    private final Set<EquivalentMutant> dead = new HashSet<>();

    EquivalentMutantTracker(List<EquivalentMutant> entries) {
        this.entries = entries;
    }

    private Optional<EquivalentMutant> of(Mutant mutant) {
        return entries.stream()
                .filter(entry ->
                        entry.line().equals(mutant.lineFrom()) && entry.mutant().equals(mutant.lineTo()))
                .findFirst();
    }

    boolean has(Mutant mutant) {
        return of(mutant).isPresent();
    }

    void killed(Mutant mutant) {
        of(mutant).ifPresent(dead::add);
    }

    /// @return whether the mutant is declared equivalent
    boolean survived(Mutant mutant) {
        Optional<EquivalentMutant> entry = of(mutant);
        entry.ifPresent(alive::add);
        return entry.isPresent();
    }

    /// An error message for each entry that matches no surviving mutant.
    List<String> stale() {
        return entries.stream()
                .filter(entry -> !alive.contains(entry))
                .map(
                        entry -> "mutants.yaml:"
                                + entry.at()
                                + (dead.contains(entry)
                                        ? ": the tests do kill '" + entry.mutant() + "': take the entry out"
                                        : ": no mutant makes '"
                                                + entry.mutant()
                                                + "' of '"
                                                + entry.line()
                                                + "': take the entry out, or write both as content check --undeclared prints them"))
                .toList();
    }
}
