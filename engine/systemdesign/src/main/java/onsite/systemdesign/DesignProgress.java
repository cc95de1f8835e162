package onsite.systemdesign;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import onsite.exercise.interview.Grade;
import onsite.systemdesign.DesignSession.DiveRun;
import onsite.systemdesign.compat.DesignRuleVersion;

/// The candidate's work so far. [DesignEventReplayer] writes it, and [DesignSession] reads it.
final class DesignProgress {
    final Set<String> asked = new LinkedHashSet<>();
    final Set<String> passed = new HashSet<>();
    final Map<String, String> estimates = new LinkedHashMap<>();
    final Map<String, String> written = new HashMap<>();
    final DeepDiveRunHistory runs = new DeepDiveRunHistory();
    final Map<String, SimulationOutcome> measured = new HashMap<>();

    DesignPhase step = DesignPhase.CLARIFY;
    String drawing;
    String board;
    DesignRuleVersion rules;
    boolean needsReader;
    boolean isRehearsal;
    Instant latest;
    Optional<Snapshot> beforeDrawing = Optional.empty();
    Optional<DiveRun> atPeak = Optional.empty();
    Optional<DeepDiveQuestion> current = Optional.empty();
    Optional<Invariant> invariant = Optional.empty();
    Optional<Instant> wrappedUp = Optional.empty();
    Optional<DesignEvent.End> end = Optional.empty();
    Optional<Grade> guess = Optional.empty();

    DesignProgress(DesignEvent.Begin first, Instant began) {
        this.rules = DesignRuleVersion.of(first.conversation());
        this.needsReader = first.reader();
        this.drawing = DiagramLayout.without(first.drawing());
        this.board = first.drawing();
        this.latest = began;
    }

    /// A snapshot of the candidate's questions and estimates.
    record Snapshot(Set<String> asked, Map<String, String> estimates, Instant at) {}

    Snapshot snapshot() {
        return new Snapshot(Set.copyOf(asked), new LinkedHashMap<>(estimates), latest);
    }
}
