package onsite.migrations.designs;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.migrations.designs.Marks.Flaw;
import onsite.migrations.designs.Marks.Row;
import onsite.migrations.designs.Marks.Topic;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.faults.CandidateDesign;

/// Scores the candidate's predictions of simulation results.
final class PredictionScorer {
    private static final String LATENCY =
            "Add up the parts that a request waits for. Their p99 is several times their average, and far more once one is nearly full.";

    private static final String IN_FLIGHT =
            "Check which requests wait for the slow part. Then multiply their rate by the seconds that each one waits: that's how many pile up.";
    private static final String ROUTE =
            "Follow each kind of request through your drawing during the fault. Which ones reach the broken part, and where does their load go instead?";
    private static final String SKIPPED =
            "Say what you expect before each run, even if it's rough. A wrong guess with a reason is worth more than none.";

    private final OldInterview session;
    private final DesignInterview interview;
    private final CandidateDesign drawing;

    PredictionScorer(OldInterview session, CandidateDesign drawing) {
        this.session = session;
        this.drawing = drawing;
        interview = session.interview();
    }

    /// Only the first run counts: after that, the result is known.
    Row row() {
        List<DeepDiveQuestion> dives = new ArrayList<>(interview.faults());
        interview.deepDives().stream()
                .filter(DeepDiveQuestion::isGrowth)
                .findFirst()
                .ifPresent(dives::add);
        List<Flaw> surprises = dives.stream()
                .flatMap(dive -> surprise(session.runs().firstAsked(dive)).stream())
                .toList();
        return new Row(
                Topic.PREDICTIONS,
                dives.size() - surprises.size(),
                dives.size(),
                surprises.isEmpty()
                        ? "You predicted both faults and the first bottleneck."
                        : surprises.stream().map(Flaw::measured).collect(Collectors.joining("\n")),
                Flaw.first(surprises));
    }

    private Optional<Flaw> surprise(DeepDiveQuestion dive) {
        Optional<DiveRun> first = session.runs().first(dive);
        if (first.isEmpty()) {
            return Optional.of(unpredicted(session.fitted(dive)));
        }
        DiveRun run = first.get();
        List<DeepDiveQuestion.Prediction> wrong = dive.predict().stream()
                .filter(each -> !PredictionComparison.isClose(each, dive, run, session))
                .toList();
        if (wrong.isEmpty()) {
            return Optional.empty();
        }
        DeepDiveQuestion.Prediction prediction = wrong.getFirst();
        String advice = advice(dive, prediction, run);
        String measured = describeMiss(dive, prediction, run);
        return Optional.of(new Flaw("One of your predictions was off.", measured, advice, run.at()));
    }

    private String advice(DeepDiveQuestion dive, DeepDiveQuestion.Prediction prediction, DiveRun run) {
        if (PredictionComparison.typed(prediction, run).isBlank()) {
            return SKIPPED;
        }
        if (dive.isGrowth()) {
            return drawing.limit(run.outcome()).orElse(dive.strong());
        }
        if (prediction.measure() == DeepDiveQuestion.Measure.LATENCY) {
            return LATENCY;
        }
        return dive.stalls() ? IN_FLIGHT : ROUTE;
    }

    private String describeMiss(DeepDiveQuestion dive, DeepDiveQuestion.Prediction prediction, DiveRun run) {
        if (dive.isGrowth()) {
            String template = "As traffic grows, the bottleneck is {bottleneck}, at {capacity} requests a second.";
            return session.scale().fill(template, MetricFormat.words(run.outcome()));
        }
        String expected = PredictionComparison.typed(prediction, run);
        if (expected.isBlank()) {
            boolean predictedSome = run.predicted().values().stream().anyMatch(each -> !each.isBlank());
            return predictedSome
                    ? "When %s, you didn't answer “%s”"
                            .formatted(
                                    dive.happened(),
                                    prediction.ask().orElse(prediction.measure().label() + "?"))
                    : "You didn't predict what happened when " + dive.happened() + ".";
        }
        DeepDiveQuestion.Measure measure = prediction.measure();
        String actual = MetricFormat.measured(run.outcome(), measure);
        if (measure == DeepDiveQuestion.Measure.LATENCY && run.outcome().errors() > PredictionComparison.FAILING) {
            actual += " for the requests that succeeded";
        }
        return "When %s, you expected %s %s. It was %s. Your number had to be within %s."
                .formatted(
                        dive.happened(), measure.noun(), expected, actual, PredictionComparison.tolerance(prediction));
    }

    private Flaw unpredicted(DeepDiveQuestion dive) {
        String what = dive.isGrowth() ? "what maxes out first" : "what happened when " + dive.happened();
        return session.runs().tried(dive)
                ? new Flaw(
                        "A part was missing.",
                        "A part was missing, so we couldn't test " + what + ".",
                        "Add the part, then predict the run again.",
                        session.latest())
                : new Flaw("You skipped a prediction.", "You didn't predict " + what + ".", SKIPPED, session.latest());
    }
}
