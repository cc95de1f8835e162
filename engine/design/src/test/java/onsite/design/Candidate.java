package onsite.design;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import onsite.design.DesignSession.DiveRun;
import onsite.exercise.Slug;
import onsite.exercise.interview.Level;

/// Goes through an interview as the pages do, with real runs.
final class Candidate {
    static final DesignInterviewCatalog ALL = DesignInterviewCatalog.read(Path.of("../../content"));

    private final DesignInterview interview;
    private final List<CandidateAction> acts = new ArrayList<>();
    private final List<SimulationOutcome> outcomes = new ArrayList<>();
    private Instant now = Instant.EPOCH;

    /// @param numbers those that differ from a senior's own
    Candidate(String design, String numbers) {
        interview = interview(design);
        does(CandidateAction.Kind.BEGIN, Map.of("level", "senior", "numbers", numbers, "groundwork", "yes"));
    }

    /// With a senior's own numbers, and the budget that they get.
    Candidate(String design) {
        this(design, ScaleRandomizer.text(usual(interview(design))));
    }

    /// In an interview that also asks how the design works.
    Candidate withWalkthrough(int seed) {
        var fields = new HashMap<>(acts.removeFirst().fields());
        fields.put("seed", String.valueOf(seed));
        fields.put(
                "walkthrough",
                String.join(
                        " ",
                        interview.walkthrough().stream()
                                .map(WalkthroughQuiz.Question::id)
                                .toList()));
        return does(CandidateAction.Kind.BEGIN, fields);
    }

    Candidate chooses(boolean right) {
        WalkthroughQuiz.Question open = now().walkthrough().open().orElseThrow();
        String text = right ? open.right() : open.wrong().getFirst().say();
        return does(CandidateAction.Kind.CHOOSE, Map.of("id", open.id(), "text", text, "right", right ? "yes" : ""));
    }

    static DesignInterview interview(String design) {
        return Objects.requireNonNull(ALL.interviews().get(new Slug(design)));
    }

    static SystemScale usual(DesignInterview interview) {
        double load = interview.load(interview.scale(Level.SENIOR));
        return ScaleRandomizer.all(interview, Level.SENIOR).stream()
                .filter(each -> interview.load(each) == load)
                .findFirst()
                .orElseThrow();
    }

    DesignSession now() {
        return new DesignSession(interview, acts, number -> outcomes.get(Integer.parseInt(number)));
    }

    Candidate at(int minute) {
        now = Instant.EPOCH.plusSeconds(60L * minute);
        return this;
    }

    Candidate does(CandidateAction.Kind kind, Map<String, String> fields) {
        acts.add(new CandidateAction(kind, fields, now));
        return this;
    }

    Candidate asks(String facts) {
        return does(CandidateAction.Kind.SAY, Map.of("text", "?", "facts", facts));
    }

    Candidate estimates(String id, String text) {
        return does(CandidateAction.Kind.ESTIMATE, Map.of("id", id, "text", text));
    }

    /// Asks for every fact, and gets every estimate right.
    Candidate prepares() {
        asks(String.join(" ", interview.facts().stream().map(HiddenFact::id).toList()));
        now().grades().forEach(grade -> estimates(grade.estimate().id(), grade.calculation()));
        return this;
    }

    /// Moves on to the drawing, however often the interviewer asks for another look.
    Candidate insists() {
        while (now().step().compareTo(DesignPhase.DESIGN) < 0) {
            goes(DesignPhase.DESIGN);
        }
        return this;
    }

    Candidate goes(DesignPhase step) {
        return does(CandidateAction.Kind.GO, Map.of("step", step.id()));
    }

    Candidate draws(String text) {
        return does(CandidateAction.Kind.DRAW, Map.of("text", text));
    }

    /// @param dive empty for the busiest hour
    Candidate runs(String dive, Map<String, String> predicted) {
        CandidateDesign drawing = ReferenceDesign.read(now().drawing(), interview, now().scale());
        var trial = new DesignSimulator(interview, now().scale(), drawing);
        Optional<DeepDive> event = interview.dive(dive);
        var fields = new HashMap<>(predicted);
        fields.put("dive", dive);
        fields.put("outcome", kept(event.map(trial::run).orElseGet(trial::peak)));
        fields.put(DiveRun.UNMET, drawing.hint(event));
        return does(CandidateAction.Kind.RUN, fields);
    }

    /// Expects nothing to happen in either fault.
    Candidate runsFaults() {
        interview.faults().forEach(dive -> runs(dive.id(), Map.of("errors", "0", "latency", "30", "freshness", "1")));
        return this;
    }

    DesignScorecard ends() {
        var fields = new HashMap<String, String>();
        now().measure().forEach((key, outcome) -> fields.put(key, kept(outcome)));
        return DesignScorecard.of(does(CandidateAction.Kind.MEASURE, fields)
                .does(CandidateAction.Kind.END, Map.of())
                .now());
    }

    String heard() {
        return now().lines().getLast().text();
    }

    private String kept(SimulationOutcome outcome) {
        outcomes.add(outcome);
        return String.valueOf(outcomes.size() - 1);
    }
}
