package onsite.systemdesign.session;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import onsite.exercise.interview.Grade;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.Invariant;
import onsite.systemdesign.drawing.DiagramLayout;
import onsite.systemdesign.routes.Decision;
import onsite.systemdesign.routes.StatedRoutes;
import onsite.systemdesign.session.DesignSession.DiveRun;

/// The candidate's work so far. [DesignEventReplayer] writes it, and [DesignSession] reads it.
final class DesignProgress {
    final Set<String> asked = new LinkedHashSet<>();
    final Set<String> passed = new HashSet<>();
    final Map<String, String> estimates = new LinkedHashMap<>();
    final Map<String, String> written = new HashMap<>();
    final DeepDiveRunHistory runs = new DeepDiveRunHistory();

    final Observations observations = new Observations();

    /// The ids of the open questions that the candidate has passed over.
    final Set<String> skipped = new HashSet<>();

    /// The digests of the routes that the candidate has last gone on with.
    List<String> confirmedRoutes = List.of();

    /// The design that the interviewer last said back, before waiting for the candidate to agree.
    Optional<Version> saidBack = Optional.empty();

    /// The digests of the routes that the candidate agreed to after hearing them. Going on without being asked isn't
    /// agreeing.
    final Set<String> agreedRoutes = new HashSet<>();

    /// The noted settings that they agreed to in the same way.
    final Set<Decision> agreedNotes = new HashSet<>();

    /// The words from which a model took each route, by request.
    final Map<String, List<String>> routeQuotes = new HashMap<>();

    /// The model's latest run, until something else takes its place in the room.
    Optional<DesignEvent.Simulate> shown = Optional.empty();

    DesignEvent.Measure measure = new DesignEvent.Measure(List.of(), Map.of());
    StatedRoutes stated = StatedRoutes.NONE;
    Optional<DesignEvent.Trial> pendingTrial = Optional.empty();
    Optional<Version> lastRun = Optional.empty();

    DesignPhase step = DesignPhase.CLARIFY;
    String drawing;
    String board;
    final boolean isRepair;
    final boolean needsReader;
    boolean isRehearsal;

    /// Whether a model's latest turn went well.
    boolean isLed;

    /// Whether the candidate has gone on without a model, which hands over the essential facts.
    boolean hasEssentials;

    Instant latest;

    /// Whether a simulation has shown the load, so that the estimates can't change.
    boolean isFrozen;

    Optional<DiveRun> atPeak = Optional.empty();
    Optional<DeepDiveQuestion> current = Optional.empty();
    Optional<Invariant> invariant = Optional.empty();
    Optional<DesignEvent.End> end = Optional.empty();
    Optional<Grade> guess = Optional.empty();

    DesignProgress(DesignEvent.Begin first, Instant began) {
        this.isRepair = !first.drawing().isEmpty();
        this.needsReader = first.reader();
        this.drawing = DiagramLayout.without(first.drawing());
        this.board = first.drawing();
        this.latest = began;
    }

    /// The design at some moment.
    ///
    /// @param messages how many the candidate had sent
    record Version(String drawing, StatedRoutes stated, int messages) {}
}
