package onsite.systemdesign.grading;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.coach.session.TimedEvent;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.estimates.Estimate;
import onsite.systemdesign.estimates.EstimateGrader;
import onsite.systemdesign.estimates.Quantity;
import onsite.systemdesign.routes.Evidence;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignSession;
import onsite.systemdesign.session.DesignSession.DiveRun;

/// Compares the recorded estimates and predictions with the right numbers. One that isn't recorded gets no fact,
/// because the candidate may still have said it.
record CandidateNumbers(DesignSession session) {
    List<DesignFinding> findings() {
        List<DesignFinding> findings = new ArrayList<>();
        for (EstimateGrader.Grade grade : session.sheet().grades()) {
            grade.written().ifPresent(written -> findings.add(estimate(grade, written)));
        }
        for (DeepDiveQuestion dive : session.interview().deepDives()) {
            // After the first run, the result is known.
            session.runs()
                    .first(dive)
                    .flatMap(run -> prediction(session.runs().firstAsked(dive), run))
                    .ifPresent(findings::add);
        }
        return findings;
    }

    /// Whether the main estimates are all recorded and close, and no prediction was off.
    boolean areRight() {
        return session.sheet().grades().stream()
                        .filter(grade -> session.interview().counts(grade.estimate()))
                        .allMatch(EstimateGrader.Grade::close)
                && findings().stream().allMatch(each -> each.failure().isEmpty());
    }

    private DesignFinding estimate(EstimateGrader.Grade grade, Quantity written) {
        Estimate estimate = grade.estimate();
        String text = "%s: your sheet has %s, and the right number is %s."
                .formatted(estimate.label(), estimate.words(written), estimate.words(grade.right()));
        List<String> assumed = new ArrayList<>();
        String typed =
                session.sheet().estimates().getOrDefault(estimate.id(), "").strip();
        if (estimate.one().bytes() > 0 && typed.matches("[\\d.,]+")) {
            assumed.add("The sheet has no unit, so Onsite chose one.");
        }
        if (session.observations()
                .estimate(estimate.id())
                .filter(heard -> heard.evidence().source() == Evidence.Source.NOTED)
                .isPresent()) {
            assumed.add("The number is the interviewer's unconfirmed note.");
        }
        if (grade.close()) {
            return DesignFinding.of("Estimate", "Close", text, assumed);
        }
        String carried = grade.consistent() ? " It follows from your earlier estimates." : "";
        return DesignFinding.of("Estimate", "Off", text + carried, assumed).failing(text);
    }

    private Optional<DesignFinding> prediction(DeepDiveQuestion dive, DiveRun run) {
        List<DeepDiveQuestion.Prediction> made = dive.predict().stream()
                .filter(each ->
                        !MetricFormat.measured(run.outcome(), each.measure()).isEmpty())
                .filter(each ->
                        !run.predicted().getOrDefault(each.measure().id(), "").isBlank())
                .toList();
        if (made.isEmpty()) {
            return Optional.empty();
        }
        String text = made.stream()
                .map(each -> comparison(each, run))
                .collect(Collectors.joining(
                        "; ", dive.isGrowth() ? "As traffic grew, " : "When " + dive.happened() + ", ", "."));
        long close = made.stream()
                .filter(each -> PredictionComparison.isClose(each, dive, run, session))
                .count();
        List<String> assumed = assumptions(dive, run);
        if (close == made.size()) {
            return Optional.of(DesignFinding.of("Prediction", "Close", text, assumed));
        }
        return Optional.of(DesignFinding.of("Prediction", close == 0 ? "Off" : "Partly off", text, assumed)
                .failing(text));
    }

    private static String comparison(DeepDiveQuestion.Prediction prediction, DiveRun run) {
        String typed = PredictionComparison.typed(prediction, run);
        String predicted = switch (prediction.measure()) {
            case BOTTLENECK -> typed + " as the bottleneck";
            case CAPACITY -> "a limit of " + typed;
            case ERRORS, LATENCY, FRESHNESS, LOAD, TWICE, WORDS ->
                prediction.measure().noun() + " " + typed;
        };
        boolean leavesOutFailures = prediction.measure() == DeepDiveQuestion.Measure.LATENCY
                && run.outcome().errors() > PredictionComparison.FAILING
                && Double.isFinite(run.outcome().latency());
        return "you predicted %s, and it was %s%s"
                .formatted(
                        predicted,
                        MetricFormat.measured(run.outcome(), prediction.measure()),
                        leavesOutFailures ? " for the requests that succeeded" : "");
    }

    /// Those of the design at the time of the run, which may have changed since.
    private List<String> assumptions(DeepDiveQuestion dive, DiveRun run) {
        List<TimedEvent<DesignEvent>> earlier = session.timeline(0).events().stream()
                .takeWhile(each -> !(each.event() instanceof DesignEvent.Run it
                        && it.dive().equals(dive.id())
                        && it.outcome().equals(run.outcome())))
                .toList();
        return new DesignSession(session.interview(), earlier)
                .review()
                .assumptions()
                .map(then -> dive.isGrowth() || !session.results().failed(dive, run)
                        ? then.ofSuccess()
                        : then.ofFailedFault(dive, run.outcome()))
                .orElse(List.of("Onsite can no longer read the drawing that it simulated."));
    }
}
