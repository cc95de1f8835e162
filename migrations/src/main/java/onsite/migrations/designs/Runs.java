package onsite.migrations.designs;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import onsite.systemdesign.DeepDiveQuestion;

/// The simulation runs of each deep dive in one interview.
final class Runs {
    private final Map<String, List<DiveRun>> runs = new HashMap<>();
    private final Set<String> tried = new HashSet<>();
    private final Map<String, DeepDiveQuestion> firstAsked = new HashMap<>();

    /// Runs that didn't count because a required component was missing. Cleared when the candidate returns to the
    /// drawing.
    private final Map<String, DiveRun> untested = new HashMap<>();

    /// @param asked the deep dive as it was worded for the candidate
    void add(DeepDiveQuestion dive, DiveRun run, Supplier<DeepDiveQuestion> asked) {
        String id = dive.id();
        tried.add(id);
        if (run.unmet().isEmpty() || dive.isGrowth()) {
            untested.remove(id);
            firstAsked.computeIfAbsent(id, _ -> asked.get());
            runs.computeIfAbsent(id, _ -> new ArrayList<>()).add(run);
        } else {
            untested.put(id, run);
        }
    }

    void forgetUntested() {
        untested.clear();
    }

    /// Returns the deep dive as it was worded before its [#first] run.
    DeepDiveQuestion firstAsked(DeepDiveQuestion dive) {
        return firstAsked.getOrDefault(dive.id(), dive);
    }

    /// Whether the candidate ran it, even if a required component was missing.
    boolean tried(DeepDiveQuestion dive) {
        return tried.contains(dive.id());
    }

    /// Returns the first valid run, which the candidate predicted without knowing the outcome.
    Optional<DiveRun> first(DeepDiveQuestion dive) {
        return runs.getOrDefault(dive.id(), List.of()).stream().findFirst();
    }

    Optional<DiveRun> last(DeepDiveQuestion dive) {
        return Optional.ofNullable(untested.get(dive.id()))
                .or(() -> runs.getOrDefault(dive.id(), List.of()).reversed().stream()
                        .findFirst());
    }
}
