package onsite.systemdesign;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.systemdesign.DesignScorecard.Flaw;
import onsite.systemdesign.DesignScorecard.Row;
import onsite.systemdesign.DesignScorecard.Topic;
import onsite.systemdesign.DesignSession.DiveRun;

/// Scores the candidate's predictions of simulation results.
final class PredictionScorer {
    private static final String LATENCY =
            "Add up the parts that a request waits for. Their p99 is several times their average, and far more once one is nearly full.";

    private final DesignSession over;
    private final DesignInterview interview;
    private final CandidateDesign drawing;

    PredictionScorer(DesignSession over, CandidateDesign drawing) {
        this.over = over;
        this.drawing = drawing;
        interview = over.interview();
    }

    /// Only the first run counts: after that, the result is known.
    Row row() {
        List<DeepDiveQuestion> dives = new ArrayList<>(interview.faults());
        interview.deepDives().stream()
                .filter(DeepDiveQuestion::isGrowth)
                .findFirst()
                .ifPresent(dives::add);
        List<Flaw> surprises = dives.stream()
                .flatMap(dive -> surprise(over.runs().firstAsked(dive)).stream())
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
        String advice =
                "Before each run, multiply requests per second by seconds per request. That's how many are in flight at once.";
        Optional<DiveRun> first = over.runs().first(dive);
        if (first.isEmpty()) {
            return Optional.of(unpredicted(over.fitted(dive), advice));
        }
        DiveRun run = first.get();
        List<DeepDiveQuestion.Prediction> wrong = dive.predict().stream()
                .filter(each -> !PredictionComparison.isClose(each, dive, run, over))
                .toList();
        if (wrong.isEmpty()) {
            return Optional.empty();
        }
        Map<String, String> words = MetricFormat.words(run.outcome());
        DeepDiveQuestion.Prediction one = wrong.getFirst();
        boolean isPartial = one.measure() == DeepDiveQuestion.Measure.LATENCY
                && run.outcome().errors() > PredictionComparison.FAILING;
        String measured = dive.isGrowth()
                ? over.scale()
                        .fill(
                                "As traffic grows, the bottleneck is {bottleneck}, at {capacity} requests a second.",
                                words)
                : PredictionComparison.typed(one, run).isBlank()
                        ? "You didn't predict what happened when " + dive.happened() + "."
                        : "When %s, you expected %s %s. It was %s%s."
                                .formatted(
                                        dive.happened(),
                                        one.measure().noun(),
                                        PredictionComparison.typed(one, run),
                                        MetricFormat.measured(run.outcome(), one.measure()),
                                        isPartial ? " for the requests that succeeded" : "");
        String next = dive.isGrowth()
                ? drawing.limit(run.outcome()).orElse(dive.strong())
                : one.measure() == DeepDiveQuestion.Measure.LATENCY ? LATENCY : advice;
        return Optional.of(new Flaw("One of your predictions was off.", measured, next, run.at()));
    }

    private Flaw unpredicted(DeepDiveQuestion dive, String advice) {
        String what = dive.isGrowth() ? "what maxes out first" : "what happened when " + dive.happened();
        return over.runs().tried(dive)
                ? new Flaw(
                        "A part was missing.",
                        "A part was missing, so we couldn't test " + what + ".",
                        "Add the part, then predict the run again.",
                        over.latest())
                : new Flaw("You skipped a prediction.", "You didn't predict " + what + ".", advice, over.latest());
    }
}
