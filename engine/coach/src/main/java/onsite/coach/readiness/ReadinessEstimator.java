package onsite.coach.readiness;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import onsite.coach.loop.InterviewSkillArea;
import onsite.coach.mastery.BetaDistribution;
import onsite.coach.mastery.MasteryEstimator;
import onsite.coach.mastery.TopicMastery;
import onsite.exercise.text.HumanFormat;

/// Estimates the probability of passing each kind of round in a loop.
public final class ReadinessEstimator {
    /// The z-score for an 80% interval.
    private static final double EIGHTY_PERCENT = 1.2816;

    private static final int RAISES = 3;

    private final TopicWeights demand;
    private final Map<String, BetaDistribution> beliefs = new HashMap<>();
    private final Map<String, TopicMastery> mastery;
    private final ReadinessCalibration calibration;
    private final int mocks;

    private ReadinessEstimator(
            TopicWeights demand, Map<String, TopicMastery> mastery, Collection<MockResult> mocks, Instant now) {
        this.demand = demand;
        this.mastery = mastery;
        for (String topic : demand.weights().keySet()) {
            beliefs.put(
                    topic,
                    Optional.ofNullable(mastery.get(topic))
                            .map(TopicMastery::now)
                            .orElse(MasteryEstimator.PRIOR));
        }
        List<MockResult> ofThisKind = mocks.stream()
                .filter(mock -> mock.discipline() == demand.discipline())
                .toList();
        this.mocks = ofThisKind.size();
        this.calibration = ReadinessCalibration.of(ofThisKind, now);
    }

    /// @param mastery by topic; a missing topic was never practiced
    /// @param mocks of all kinds
    public static RoundReadiness of(
            TopicWeights demand, Map<String, TopicMastery> mastery, Collection<MockResult> mocks, Instant now) {
        return new ReadinessEstimator(demand, mastery, mocks, now).round();
    }

    private record Interval(double low, double middle, double high) {}

    private RoundReadiness round() {
        double practice = knowledge(beliefs);
        Interval interval = interval(beliefs, calibration);
        return new RoundReadiness(
                demand.discipline(),
                practice,
                interval.middle(),
                interval.low(),
                interval.high(),
                (int) practiced(),
                mocks,
                reason(),
                raises(interval));
    }

    /// The weighted mean mastery of the round's topics.
    private double knowledge(Map<String, BetaDistribution> of) {
        double sum = 0;
        double weights = 0;
        for (Map.Entry<String, Double> asked : demand.weights().entrySet()) {
            sum += asked.getValue() * belief(of, asked.getKey()).mean();
            weights += asked.getValue();
        }
        return sum / weights;
    }

    private double variance(Map<String, BetaDistribution> of) {
        double sum = 0;
        double weights = 0;
        for (Map.Entry<String, Double> asked : demand.weights().entrySet()) {
            sum += Math.pow(asked.getValue(), 2) * belief(of, asked.getKey()).variance();
            weights += asked.getValue();
        }
        return sum / (weights * weights);
    }

    private static BetaDistribution belief(Map<String, BetaDistribution> of, String topic) {
        return of.getOrDefault(topic, MasteryEstimator.PRIOR);
    }

    /// Computes the interval in log-odds, where variances add. The delta method converts the variance of mastery.
    private Interval interval(Map<String, BetaDistribution> of, ReadinessCalibration with) {
        double knowledge = knowledge(of);
        double spread = knowledge * (1 - knowledge);
        double deviation = Math.sqrt(variance(of) / (spread * spread) + with.variance());
        double middle = LogOdds.log(knowledge) + with.shift();
        return new Interval(
                LogOdds.chance(middle - EIGHTY_PERCENT * deviation),
                LogOdds.chance(middle),
                LogOdds.chance(middle + EIGHTY_PERCENT * deviation));
    }

    private List<ReadinessTip> raises(Interval before) {
        List<ReadinessTip> raises = new ArrayList<>();
        for (String topic : demand.weights().keySet()) {
            TopicMastery known = mastery.get(topic);
            if (known != null && !known.fading().isEmpty()) {
                double gain = gain(before, topic, known.refreshed());
                String fading = HumanFormat.count(known.fading().size(), "exercise");
                raises.add(new ReadinessTip(
                        name(topic) + ": review " + fading + " before you forget" + points(gain), gain));
            }
            double gain = gain(before, topic, belief(beliefs, topic).and(0.95, 1));
            String more = name(topic)
                    + (known == null || known.practiced() == 0 ? ": do your first exercise" : ": do one more exercise");
            raises.add(new ReadinessTip(more + points(gain), gain));
        }
        double gain = interval(beliefs, calibration.afterOneAsForeseen(before.middle()))
                        .low()
                - before.low();
        raises.add(new ReadinessTip("Do a mock round for a more reliable estimate" + points(gain), gain));
        return raises.stream()
                .sorted(Comparator.comparingDouble(ReadinessTip::gain)
                        .reversed()
                        .thenComparing(ReadinessTip::sentence))
                .limit(RAISES)
                .toList();
    }

    private double gain(Interval before, String topic, BetaDistribution belief) {
        Map<String, BetaDistribution> changed = new HashMap<>(beliefs);
        changed.put(topic, belief);
        return interval(changed, calibration).low() - before.low();
    }

    private String name(String topic) {
        return demand.names().getOrDefault(topic, topic);
    }

    private static String points(double gain) {
        double points = Math.round(1000 * gain) / 10.0;
        return " (+" + points + (points == 1 ? " point)" : " points)");
    }

    private String reason() {
        return "You've practiced %s of %s topics.%s %s"
                .formatted(practiced(), demand.weights().size(), weakest(), mockReason());
    }

    private long practiced() {
        return demand.weights().keySet().stream().filter(this::isPracticed).count();
    }

    private boolean isPracticed(String topic) {
        TopicMastery known = mastery.get(topic);
        return known != null && known.practiced() > 0;
    }

    private String weakest() {
        return demand.weights().keySet().stream()
                .filter(this::isPracticed)
                .min(Comparator.comparingDouble(
                                (String topic) -> belief(beliefs, topic).mean())
                        .thenComparing(Comparator.naturalOrder()))
                .map(topic -> " Weakest topic: " + name(topic) + ".")
                .orElse("");
    }

    private String mockReason() {
        if (mocks == 0) {
            return "You haven't done a mock round yet, so the range is wide.";
        }
        String went = Math.abs(calibration.shift()) < 0.1
                ? "as expected"
                : calibration.shift() > 0 ? "better than expected" : "worse than expected";
        return mocks == 1 ? "Your mock round went " + went + "." : "Your " + mocks + " mock rounds went " + went + ".";
    }

    /// The round that needs the most work. Rounds without any practice come first.
    ///
    /// @param rounds not empty
    public static RoundReadiness weakest(List<RoundReadiness> rounds) {
        return rounds.stream()
                .min(Comparator.comparing(RoundReadiness::isKnown)
                        .thenComparingDouble(round -> round.isKnown() ? round.chance() : 0)
                        .thenComparing(RoundReadiness::discipline))
                .orElseThrow();
    }

    /// Summarizes readiness in one or two short sentences. Self-ratings alone never earn an "on track".
    ///
    /// @param rounds not empty
    /// @param selfRated rounds whose estimate rests mostly on the candidate's own ratings
    /// @param tried rounds for which the candidate has done an exercise, even if nothing graded it
    public static List<String> summary(
            List<RoundReadiness> rounds, Set<InterviewSkillArea> selfRated, Set<InterviewSkillArea> tried) {
        RoundReadiness weakest = weakest(rounds);
        if (rounds.stream().noneMatch(RoundReadiness::isKnown)) {
            return tried.isEmpty()
                    ? List.of("Finish an exercise to see where you stand.")
                    : List.of(
                            "Your practice has no grades yet.",
                            "Solve an exercise, or ask a friend to grade a mock round.");
        }
        if (weakest.isOnTrack()) {
            return rounds.stream().anyMatch(round -> selfRated.contains(round.discipline()))
                    ? List.of("It's going well.", "Ask a friend to grade a mock round.")
                    : List.of("You're on track.", "Keep it up.");
        }
        String gap = weakest.isKnown()
                ? weakest.discipline().label() + " needs the most work."
                : tried.contains(weakest.discipline())
                        ? "You've tried " + practiceOf(weakest.discipline()) + ", but have no grade yet."
                        : "You haven't tried " + practiceOf(weakest.discipline()) + " yet.";
        return rounds.stream()
                .filter(round -> round.isOnTrack() && !selfRated.contains(round.discipline()))
                .max(Comparator.comparingDouble(RoundReadiness::chance))
                .map(best -> List.of(best.discipline().label() + " is on track.", gap))
                .orElse(List.of(gap));
    }

    private static String practiceOf(InterviewSkillArea discipline) {
        return switch (discipline) {
            case CODING, DESIGN, OBJECT_DESIGN -> discipline.label().toLowerCase(Locale.ROOT);
            case BEHAVIORAL, DOMAIN -> discipline.label().toLowerCase(Locale.ROOT) + " questions";
        };
    }

    /// The readiness of every kind of round that a loop has, the least ready first.
    public static List<RoundReadiness> ofLoop(
            Collection<InterviewSkillArea> rounds,
            Map<InterviewSkillArea, TopicWeights> demands,
            Map<String, TopicMastery> mastery,
            Collection<MockResult> mocks,
            Instant now) {
        return rounds.stream()
                .distinct()
                .flatMap(round -> Optional.ofNullable(demands.get(round)).stream())
                .map(demand -> of(demand, mastery, mocks, now))
                .sorted(Comparator.comparingDouble(RoundReadiness::low))
                .toList();
    }
}
