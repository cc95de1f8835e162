package onsite.migrations.designs;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import onsite.exercise.interview.Level;
import onsite.migrations.advice.Rubric;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.session.DesignPhase;

/// Tracks what each of the candidate's messages was about, and picks the follow-up question for an explanation.
final class Discussion {
    static final String API = "api";
    static final String DATA = "data";

    private static final Rubric DIVE = Rubric.of("design-dive");

    /// The criteria that a deep dive's own question asks for.
    static final Set<String> ASKED_FOR = Set.of("effect", "fix");

    /// The follow-up questions of one deep dive or step, and the criteria that need none.
    private record Progress(List<Probe> asked, Set<String> covered) {}

    private final Level level;
    private final Set<String> dives = new HashSet<>();
    private final Map<String, Set<DesignPhase>> explained = new HashMap<>();
    private final Map<String, Progress> progress = new HashMap<>();
    private final Set<String> noticed = new HashSet<>();

    Discussion(Level level) {
        this.level = level;
    }

    /// The id under which a model reports that the candidate has covered a deep dive before it was asked.
    static String topic(DeepDiveQuestion dive) {
        return topic(dive.id());
    }

    private static String topic(String dive) {
        return "dive-" + dive;
    }

    boolean wasAsked(DeepDiveQuestion dive) {
        return dives.contains(dive.id());
    }

    boolean noticed(String topic) {
        return noticed.contains(topic);
    }

    /// Records that a deep dive is being asked.
    ///
    /// @return the question, which goes one level deeper if the candidate has already covered it
    String ask(DeepDiveQuestion dive) {
        boolean isNew = dives.add(dive.id());
        if (!noticed(topic(dive))) {
            return dive.ask();
        }
        String deeper = DIVE.deeper().getFirst();
        if (isNew) {
            progress(topic(dive)).asked().add(new Probe("fix", deeper));
            progress(topic(dive)).covered().addAll(ASKED_FOR);
        }
        return "I was going to ask: “%s” You've already talked about that, so let's go deeper. %s"
                .formatted(dive.ask(), deeper);
    }

    /// @param dive the id of the open deep dive or invariant, or empty
    void hear(String text, boolean asks, List<String> covered, DesignPhase phase, String dive) {
        noticed.addAll(covered);
        progress(dive, phase).covered().addAll(covered);
        if (!asks && !text.isEmpty()) {
            explained.computeIfAbsent(dive, _ -> new HashSet<>()).add(phase);
        }
    }

    /// The phases in which the candidate has explained a deep dive or an invariant.
    Set<DesignPhase> explained(String dive) {
        return explained.getOrDefault(dive, Set.of());
    }

    /// Picks the next follow-up question.
    ///
    /// @param dive the id of the open deep dive or invariant, or empty
    /// @param proposed a model's question
    Optional<Probe> nextProbe(
            String dive, DesignPhase phase, Set<String> alsoCovered, Optional<Probe> proposed, int limit) {
        Progress sofar = progress(dive, phase);
        Set<String> covered = new HashSet<>(sofar.covered());
        covered.addAll(alsoCovered);
        Rubric rubric =
                dive.isEmpty() ? general(phase, proposed.map(Probe::topic).orElse("")) : DIVE;
        return new Prober(rubric, level, limit).next(sofar.asked(), covered, proposed);
    }

    /// Records a follow-up question that the interviewer has asked.
    void probed(String dive, DesignPhase phase, Probe probe) {
        progress(dive, phase).asked().add(probe);
    }

    /// Outside a deep dive, the only prepared questions are those that fit any claim about a design.
    private static Rubric general(DesignPhase phase, String topic) {
        List<String> deeper = switch (topic) {
            case API -> Rubric.of("design-api").deeper();
            case DATA -> Rubric.of("design-data").deeper();
            default -> phase.compareTo(DesignPhase.DESIGN) < 0 ? List.of() : DIVE.deeper();
        };
        return new Rubric(List.of(), List.of(), deeper);
    }

    private Progress progress(String dive, DesignPhase phase) {
        return progress(dive.isEmpty() ? phase.id() : topic(dive));
    }

    private Progress progress(String key) {
        return progress.computeIfAbsent(key, _ -> new Progress(new ArrayList<>(), new HashSet<>()));
    }
}
