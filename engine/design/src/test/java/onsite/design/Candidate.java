package onsite.design;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import onsite.design.Interviewing.DiveRun;
import onsite.exercise.Slug;
import onsite.exercise.interview.Level;

/// Goes through an interview as the pages do, with real runs.
final class Candidate {
    static final DesignInterviews ALL = DesignInterviews.read(Path.of("../../content"));

    private final DesignInterview interview;
    private final List<Act> acts = new ArrayList<>();
    private final List<Outcome> outcomes = new ArrayList<>();
    private Instant now = Instant.EPOCH;

    /// @param numbers those that differ from a senior's own
    Candidate(String design, String numbers) {
        interview = interview(design);
        does(Act.Kind.BEGIN, Map.of("level", "senior", "numbers", numbers, "groundwork", "yes"));
    }

    /// With a senior's own numbers, and the budget that they get.
    Candidate(String design) {
        this(design, ScaleDraw.text(usual(interview(design))));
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
                                .map(Walkthrough.Question::id)
                                .toList()));
        return does(Act.Kind.BEGIN, fields);
    }

    Candidate chooses(boolean right) {
        Walkthrough.Question open = now().walkthrough().open().orElseThrow();
        String text = right ? open.right() : open.wrong().getFirst().say();
        return does(Act.Kind.CHOOSE, Map.of("id", open.id(), "text", text, "right", right ? "yes" : ""));
    }

    static DesignInterview interview(String design) {
        return Objects.requireNonNull(ALL.interviews().get(new Slug(design)));
    }

    static Scale usual(DesignInterview interview) {
        double load = interview.load(interview.scale(Level.SENIOR));
        return ScaleDraw.all(interview, Level.SENIOR).stream()
                .filter(each -> interview.load(each) == load)
                .findFirst()
                .orElseThrow();
    }

    Interviewing now() {
        return new Interviewing(interview, acts, number -> outcomes.get(Integer.parseInt(number)));
    }

    Candidate at(int minute) {
        now = Instant.EPOCH.plusSeconds(60L * minute);
        return this;
    }

    Candidate does(Act.Kind kind, Map<String, String> fields) {
        acts.add(new Act(kind, fields, now));
        return this;
    }

    Candidate asks(String facts) {
        return does(Act.Kind.SAY, Map.of("text", "?", "facts", facts));
    }

    Candidate estimates(String id, String text) {
        return does(Act.Kind.ESTIMATE, Map.of("id", id, "text", text));
    }

    /// Asks for every fact, and gets every estimate right.
    Candidate prepares() {
        asks(String.join(" ", interview.facts().stream().map(Fact::id).toList()));
        now().grades().forEach(grade -> estimates(grade.estimate().id(), grade.calculation()));
        return this;
    }

    /// Moves on to the drawing, however often the interviewer asks for another look.
    Candidate insists() {
        while (now().step().compareTo(Step.DESIGN) < 0) {
            goes(Step.DESIGN);
        }
        return this;
    }

    Candidate goes(Step step) {
        return does(Act.Kind.GO, Map.of("step", step.id()));
    }

    Candidate draws(String text) {
        return does(Act.Kind.DRAW, Map.of("text", text));
    }

    /// @param dive empty for the busiest hour
    Candidate runs(String dive, Map<String, String> predicted) {
        Drawing drawing = Reference.read(now().drawing(), interview, now().scale());
        var trial = new Trial(interview, now().scale(), drawing);
        Optional<DeepDive> event = interview.dive(dive);
        var fields = new HashMap<>(predicted);
        fields.put("dive", dive);
        fields.put("outcome", kept(event.map(trial::run).orElseGet(trial::peak)));
        fields.put(DiveRun.UNMET, drawing.hint(event));
        return does(Act.Kind.RUN, fields);
    }

    /// Expects nothing to happen in either fault.
    Candidate runsFaults() {
        interview.faults().forEach(dive -> runs(dive.id(), Map.of("errors", "0", "latency", "30", "freshness", "1")));
        return this;
    }

    Marks ends() {
        var fields = new HashMap<String, String>();
        now().measure().forEach((key, outcome) -> fields.put(key, kept(outcome)));
        return Marks.of(
                does(Act.Kind.MEASURE, fields).does(Act.Kind.END, Map.of()).now());
    }

    String heard() {
        return now().lines().getLast().text();
    }

    private String kept(Outcome outcome) {
        outcomes.add(outcome);
        return String.valueOf(outcomes.size() - 1);
    }
}
