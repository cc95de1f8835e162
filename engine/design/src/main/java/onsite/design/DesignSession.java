package onsite.design;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import onsite.catalog.yaml.ErrorSink;
import onsite.design.EstimateGrades.Grade;
import onsite.exercise.Identified;
import onsite.exercise.interview.Level;

/// The current state of one interview, rebuilt by replaying its [CandidateAction]s. The [Interviewer]'s lines are
/// derived from them.
public final class DesignSession {
    private final DesignInterview interview;
    private final Function<String, SimulationOutcome> outcomes;
    private final CandidateAction first;
    private final Level level;
    private final SystemScale scale;
    private final Interviewer interviewer;
    private final FreeTextAnswers spoken;
    private final Set<String> asked = new LinkedHashSet<>();
    private final Set<String> passed = new HashSet<>();
    private final Map<String, String> estimates = new LinkedHashMap<>();
    private final Map<String, String> written = new HashMap<>();
    private final DeepDiveRunHistory runs = new DeepDiveRunHistory();
    private final Map<String, SimulationOutcome> measured = new HashMap<>();
    private final WalkthroughQuiz walkthrough;

    private DesignPhase step = DesignPhase.CLARIFY;
    private String drawing;
    private Instant latest;
    private Optional<Known> beforeDrawing = Optional.empty();
    private Optional<DiveRun> atPeak = Optional.empty();
    private Optional<DeepDive> current = Optional.empty();
    private boolean isOver;

    /// One line of the transcript.
    ///
    /// @param candidate true for the candidate, false for the interviewer
    /// @param choices suggested questions, if the candidate's was ambiguous
    public record Line(boolean candidate, String text, Instant at, List<String> choices) {
        public Line {
            choices = List.copyOf(choices);
        }
    }

    /// @param predicted the candidate's predictions, by metric name
    public record DiveRun(Map<String, String> predicted, SimulationOutcome outcome, Instant at) {
        /// The field with the hint about a [PathRequirement] that the design didn't meet.
        public static final String UNMET = "unmet";

        public DiveRun {
            predicted = Map.copyOf(predicted);
        }

        public String unmet() {
            return predicted.getOrDefault(UNMET, "");
        }
    }

    /// A snapshot of the candidate's questions and estimates.
    private record Known(Set<String> asked, Map<String, String> estimates, Instant at) {}

    /// @param acts not empty; the first begins the interview
    /// @param outcomes parses the `outcome` field
    public DesignSession(
            DesignInterview interview, List<CandidateAction> acts, Function<String, SimulationOutcome> outcomes) {
        this.interview = interview;
        this.outcomes = outcomes;
        first = acts.getFirst();
        level = Level.of(first.get("level")).orElse(Level.SENIOR);
        scale = interview.scale(level).with(ScaleRandomizer.read(first.words("numbers")));
        interviewer = new Interviewer(interview, level, scale);
        spoken = new FreeTextAnswers(interview);
        walkthrough = new WalkthroughQuiz(
                interview.walkthrough().stream()
                        .filter(it -> first.words("walkthrough").contains(it.id()))
                        .toList(),
                first.get("seed").hashCode());
        latest = first.at();
        drawing = first.get("drawing");
        if (isRepair()) {
            step = DesignPhase.DESIGN;
            current = interview.dive(first.get("dive"));
            interviewer.say(
                    current.map(dive -> fitted(dive).ask() + " ").orElse("") + "Fix your design first.", latest);
        } else {
            interviewer.say(interview.opening(), latest);
        }
        acts.stream().skip(1).forEach(this::follow);
    }

    private void follow(CandidateAction act) {
        latest = isOver ? latest : act.at();
        switch (act.kind()) {
            case BEGIN, ANSWER -> {}
            case SAY -> talk(act);
            case ESTIMATE -> {
                estimates.put(act.get("id"), act.get("text"));
                interviewer.noticeSlips(grades(), () -> groundwork(estimates), latest);
            }
            case DRAW -> draw(act.get("text"));
            case NOTE, GUESS, END -> {
                written.putAll(act.fields());
                isOver |= act.kind() == CandidateAction.Kind.END;
            }
            case GO -> Identified.of(DesignPhase.class, act.get("step")).ifPresent(this::go);
            case CHOOSE ->
                walkthrough.hear(act).ifPresent(answer -> {
                    interviewer.hearChoice(answer, latest);
                    next();
                });
            case RUN -> ran(act);
            case NEXT -> {
                current.ifPresent(dive -> passed.add(dive.id()));
                next();
            }
            case MEASURE ->
                act.fields().keySet().stream()
                        .filter(key -> !key.equals(CandidateAction.KIND))
                        .forEach(key -> measured.put(key, outcomes.apply(act.get(key))));
        }
    }

    private void talk(CandidateAction act) {
        String text = act.get("text");
        boolean isStatement = act.words("facts").isEmpty() && !text.contains("?");
        Optional<DeepDive> open = current.filter(
                        dive -> step == DesignPhase.DEEP_DIVE && dive.event().isEmpty())
                .filter(dive -> !isAnswered(dive));
        boolean wrapsUp = step == DesignPhase.WRAP_UP
                || step == DesignPhase.DEEP_DIVE
                        && current.isEmpty()
                        && walkthrough.open().isEmpty();
        if (isStatement && (wrapsUp || open.isPresent())) {
            String question = open.map(dive -> "dive " + dive.id()).orElse("trade-offs");
            FreeTextAnswers.Heard heard =
                    spoken.hear(question, open.map(DeepDive::ask).orElse(Interviewer.WRAP_UP), text);
            if (heard != FreeTextAnswers.Heard.GIBBERISH) {
                written.merge(question, text, (old, more) -> old + "\n" + more);
            }
            String strong = open.map(DeepDive::strong).orElse(String.join(" ", interview.tradeOffs()));
            interviewer.hearAnswer(act, heard, strong);
        } else if (spoken.isQuestion(text)) {
            asked.addAll(act.words("facts"));
            interviewer.hear(act);
        } else {
            interviewer.hearGibberish(act);
        }
    }

    private void draw(String text) {
        drawing = text;
        if (step.compareTo(DesignPhase.DESIGN) < 0) {
            go(DesignPhase.DESIGN);
        }
        if (step.compareTo(DesignPhase.DESIGN) >= 0 && beforeDrawing.isEmpty()) {
            beforeDrawing = Optional.of(known());
        }
    }

    private Known known() {
        return new Known(Set.copyOf(asked), new LinkedHashMap<>(estimates), latest);
    }

    private void go(DesignPhase to) {
        boolean isFirst = to.compareTo(step) > 0;
        boolean beginsDrawing = step.compareTo(DesignPhase.DESIGN) < 0 && to.compareTo(DesignPhase.DESIGN) >= 0;
        // Interviews without randomized numbers predate this check.
        if (beginsDrawing
                && beforeDrawing.isEmpty()
                && !first.get("numbers").isEmpty()
                && interviewer.doubts(groundwork(estimates), latest)) {
            step = DesignPhase.ESTIMATE;
            return;
        }
        if (to == DesignPhase.DEEP_DIVE
                && step == DesignPhase.DESIGN
                && atPeak.filter(run -> interviewer.objects(run, budget(), latest))
                        .isPresent()) {
            return;
        }
        step = to;
        if (to == DesignPhase.DESIGN) {
            runs.forgetUntested();
        }
        if (to.compareTo(DesignPhase.DESIGN) >= 0 && !drawing.isEmpty() && beforeDrawing.isEmpty()) {
            beforeDrawing = Optional.of(known());
        }
        if (isFirst && to == DesignPhase.DEEP_DIVE) {
            next();
        } else if (isFirst) {
            interviewer.begin(to, asked, latest);
        }
    }

    private void next() {
        Optional<WalkthroughQuiz.Question> open = walkthrough.open();
        if (open.isPresent()) {
            interviewer.say(open.get().ask(), latest);
            return;
        }
        current = interview.deepDives(level).stream()
                .filter(dive -> runs.first(dive).isEmpty() && !passed.contains(dive.id()))
                .filter(dive -> !isAnswered(dive))
                .filter(dive -> dive.after()
                        .map(it ->
                                interview.dive(it.failed()).filter(this::failed).isPresent())
                        .orElse(true))
                .findFirst();
        interviewer.say(current.map(this::fitted).map(DeepDive::ask).orElse(Interviewer.WRAP_UP), latest);
    }

    private void ran(CandidateAction act) {
        var run = new DiveRun(act.fields(), outcomes.apply(act.get("outcome")), act.at());
        Optional<DeepDive> dive = interview.dive(act.get("dive"));
        if (dive.isEmpty()) {
            atPeak = Optional.of(run);
            return;
        }
        runs.add(dive.get(), run, () -> fitted(dive.get()));
        current = dive;
        step = DesignPhase.DEEP_DIVE; // where its result is shown
        interviewer.comment(dive.get(), run, failed(run));
    }

    /// Rewords a deep dive to match the current design.
    public DeepDive fitted(DeepDive dive) {
        return dive.event()
                .filter(InjectedFault::killsCaches)
                .flatMap(_ -> drawn((_, _) -> {}))
                .flatMap(it -> SubstituteFaultTarget.forCache(it.architecture()))
                .map(part -> dive.withoutCache(MetricFormat.label(part.name())))
                .orElse(dive);
    }

    DeepDiveRunHistory runs() {
        return runs;
    }

    public WalkthroughQuiz walkthrough() {
        return walkthrough;
    }

    /// Whether the free-text answers stayed gibberish after the interviewer asked again.
    public boolean spokeGibberish() {
        return !isRepair() && spoken.stayedGibberish();
    }

    public boolean failed(DiveRun run) {
        return !run.unmet().isEmpty() || !run.outcome().survives(interview.objectives(), scale);
    }

    /// Whether the design didn't survive the latest run of a deep dive.
    public boolean failed(DeepDive dive) {
        return last(dive).filter(this::failed).isPresent();
    }

    public Optional<DiveRun> last(DeepDive dive) {
        return runs.last(dive);
    }

    /// Grades the candidate's estimates, as far as they can be evaluated.
    public List<Grade> grades() {
        return EstimateGrades.ofTexts(interview, scale, estimates);
    }

    private RequiredEstimates groundwork(Map<String, String> texts) {
        return RequiredEstimates.of(
                interview, scale, texts, !first.get("groundwork").isEmpty());
    }

    RequiredEstimates groundwork() {
        return groundwork(estimatesBeforeDrawing());
    }

    /// Whether the candidate calculated enough before drawing for the design to count.
    public boolean didGroundwork() {
        return isRepair() || groundwork().isDone();
    }

    Map<String, String> estimatesBeforeDrawing() {
        return beforeDrawing.orElseGet(this::known).estimates();
    }

    Set<String> askedBeforeDrawing() {
        return beforeDrawing.orElseGet(this::known).asked();
    }

    Instant drawingBegan() {
        return beforeDrawing.orElseGet(this::known).at();
    }

    /// Returns the design, ready to simulate; empty if it's invalid.
    public Optional<CandidateDesign> drawn(ErrorSink mistakes) {
        return CandidateDesign.read(drawing, interview, scale, mistakes);
    }

    public boolean hasDrawn() {
        return DiagramShapes.of(drawing).map(shapes -> !shapes.isEmpty()).orElse(true);
    }

    /// Runs all scored simulations on the current design, for [CandidateAction.Kind#MEASURE]. Takes seconds. Empty
    /// if the design can't run.
    public Map<String, SimulationOutcome> measure() {
        List<DeepDive> faults = interview.faults().stream()
                .filter(dive -> isRepair() || runs.tried(dive))
                .toList();
        return drawn((_, _) -> {})
                .map(it -> new DesignSimulator(interview, scale, it).measure(faults))
                .orElse(Map.of());
    }

    /// Returns the results of [#measure], as recorded when the interview ended.
    public Map<String, SimulationOutcome> measured() {
        return Collections.unmodifiableMap(measured);
    }

    public Optional<SimulationOutcome> measuredPeak() {
        return Optional.ofNullable(measured.get(DesignSimulator.PEAK));
    }

    public boolean hasRun() {
        return atPeak.isPresent();
    }

    /// Dollars per month.
    public double budget() {
        return interview.objectives().cost().map(it -> it.limit(scale)).orElse(Double.POSITIVE_INFINITY);
    }

    public DesignInterview interview() {
        return interview;
    }

    public Level level() {
        return level;
    }

    public SystemScale scale() {
        return scale;
    }

    public DesignPhase step() {
        return step;
    }

    public List<Line> lines() {
        return interviewer.lines();
    }

    /// The facts that the candidate asked for, or was told anyway.
    public List<HiddenFact> confirmed() {
        return interview.facts(level).stream()
                .filter(fact -> isRepair()
                        || asked.contains(fact.id())
                        || interviewer.told(fact)
                        || fact.essential() && step != DesignPhase.CLARIFY)
                .toList();
    }

    /// The candidate's calculations, by estimate id.
    public Map<String, String> estimates() {
        return Collections.unmodifiableMap(estimates);
    }

    public String drawing() {
        return drawing;
    }

    /// Returns an ungraded note, or an empty string.
    ///
    /// @param what `api`, `data`, `trade-offs`, `guess`, or a field of [CandidateAction.Kind#END]
    public String written(String what) {
        return written.getOrDefault(what, "");
    }

    /// Returns the candidate's answer to a question that has no simulation, or an empty string.
    public String answer(DeepDive dive) {
        return written("dive " + dive.id());
    }

    public boolean isAnswered(DeepDive dive) {
        return !answer(dive).isEmpty();
    }

    /// The question of the deep dive that's being discussed.
    public Optional<DeepDive> current() {
        return current;
    }

    /// Whether this session fixes the design of a finished interview.
    public boolean isRepair() {
        return !first.get("drawing").isEmpty();
    }

    /// Returns the mock round that this interview belongs to, or an empty string.
    public String round() {
        return first.get("round");
    }

    public boolean isOver() {
        return isOver;
    }

    public Instant began() {
        return first.at();
    }

    /// The time of the candidate's last action, at most the end of the interview.
    Instant latest() {
        return latest;
    }

    public Duration used(Instant now) {
        return Duration.between(began(), isOver ? latest : now);
    }
}
