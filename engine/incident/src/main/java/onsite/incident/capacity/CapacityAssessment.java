package onsite.incident.capacity;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import onsite.coach.memory.Rating;
import onsite.incident.shift.DebriefPhrases;

/// The grade for a capacity answer, based on load test runs.
///
/// @param level empty if the runs are inconclusive
/// @param sentences the measurements, then the explanation
public record CapacityAssessment(String headline, List<String> sentences, Optional<Rating> level) {

    /// The allowed relative error of a prediction.
    private static final double TOLERANCE = 0.15;

    public CapacityAssessment {
        sentences = List.copyOf(sentences);
    }

    /// @param runs one for each of [CapacityExercise#checks]
    public static CapacityAssessment of(CapacityExercise exercise, List<Integer> answer, List<LoadTestResult> runs) {
        if (runs.size() != exercise.checks(answer).size()) {
            return new CapacityAssessment(
                    "The shop stopped before your answer was checked",
                    List.of("This attempt doesn't count."),
                    Optional.empty());
        }
        CapacityAssessment assessment = switch (exercise) {
            case HOW_MANY_CUSTOMERS -> highestLoad(answer.get(1), runs.get(0), runs.get(1));
            case THIRD_SERVER -> predictions(answer, runs);
            case SMALLEST_POOL -> pool(runs);
        };
        // An overloaded host makes runs fail, which can also make a wrong answer look right.
        boolean unsure = runs.stream().anyMatch(run -> run.isDisturbed(exercise));
        return unsure
                ? new CapacityAssessment(
                        "This computer was too busy to tell",
                        List.of(
                                "In one run, the shop completed far fewer checkouts than its threads and connections allow, so it was waiting for the processor. Close other programs, and try again. This attempt doesn't count."),
                        Optional.empty())
                : assessment;
    }

    private static String result(LoadTestResult run) {
        return run.missed() == 0
                ? "every checkout took at most a second"
                : run.missed() + " of " + (run.answered() + run.failed()) + " checkouts failed or took over a second";
    }

    /// Returns the months until Saturday traffic reaches this load.
    private static double months(int load) {
        return Math.max(0, Math.log((double) load / CapacityExercise.SATURDAY) / Math.log(CapacityExercise.GROWTH));
    }

    private static CapacityAssessment highestLoad(int months, LoadTestResult at, LoadTestResult above) {
        List<String> sentences = new ArrayList<>();
        sentences.add("At %d a second, %s. At %d, %s."
                .formatted(at.setup().load(), result(at), above.setup().load(), result(above)));
        String why =
                "Payments has 4 threads, and each waits 200 ms for the bank, so it can't complete more than 4 ÷ 0.2 s = 20 checkouts a second. Above that, the queue only grows.";
        if (!at.meetsObjective() || above.meetsObjective()) {
            sentences.add(why);
            return new CapacityAssessment(
                    at.meetsObjective() ? "The shop can take more than you think" : "The shop can't take that many",
                    sentences,
                    Optional.of(Rating.AGAIN));
        }
        int earliest = (int) Math.floor(months(at.setup().load()));
        int latest = (int) Math.ceil(months(above.setup().load()));
        boolean right = months >= earliest && months <= latest;
        sentences.add(
                "On Saturdays, we get %d checkouts a second now, and %d × 1.06ⁿ after n months. So you'll miss the objective in %d to %d months. You said %d."
                        .formatted(CapacityExercise.SATURDAY, CapacityExercise.SATURDAY, earliest, latest, months));
        sentences.add(why);
        return new CapacityAssessment(
                right ? "You found the limit, and when you'll hit it" : "You found the limit, but not the month",
                sentences,
                Optional.of(right ? Rating.GOOD : Rating.HARD));
    }

    private static CapacityAssessment predictions(List<Integer> answer, List<LoadTestResult> runs) {
        List<String> sentences = new ArrayList<>();
        int close = 0;
        for (int i = 0; i < runs.size(); i++) {
            double measured = runs.get(i).throughput();
            close += Math.abs(answer.get(i) - measured) <= TOLERANCE * measured ? 1 : 0;
            sentences.add(String.format(
                    Locale.ROOT,
                    "With %s, you predicted %d a second, and the shop completed %.1f.",
                    DebriefPhrases.count(i + 1, "server", "servers"),
                    answer.get(i),
                    measured));
        }
        sentences.add(
                "One orders server can't exceed 3 ÷ 0.2 s = 15 a second. With two, payments becomes the bottleneck, at 4 ÷ 0.2 s = 20. A third one only adds threads that wait for payments.");
        if (close == runs.size()) {
            return new CapacityAssessment("All three predictions were close", sentences, Optional.of(Rating.GOOD));
        }
        String headline = switch (close) {
            case 0 -> "None of your predictions was close";
            case 1 -> "1 of your 3 predictions was close";
            default -> close + " of your 3 predictions were close";
        };
        return new CapacityAssessment(headline, sentences, Optional.of(close == 2 ? Rating.HARD : Rating.AGAIN));
    }

    private static CapacityAssessment pool(List<LoadTestResult> runs) {
        List<String> sentences = new ArrayList<>();
        for (LoadTestResult run : runs) {
            sentences.add(String.format(
                    Locale.ROOT,
                    "With one server and %s, %s. On average, %.1f threads were waiting for a connection.",
                    DebriefPhrases.count(run.setup().connections(), "connection", "connections"),
                    result(run),
                    run.gauges().waiting() / 10.0));
        }
        sentences.add(
                "A checkout holds its connection while it waits for the bank. By Little's law, %d a second × 0.2 s keep at least 3.2 connections busy, and the surviving server needs all of them. In production, leave some headroom, or give the connection back before the call."
                        .formatted(CapacityExercise.POOL_LOAD));
        if (!runs.getFirst().meetsObjective()) {
            return new CapacityAssessment(
                    "Your pool is too small when a server dies", sentences, Optional.of(Rating.AGAIN));
        }
        boolean smallest = runs.size() == 1 || !runs.getLast().meetsObjective();
        return new CapacityAssessment(
                smallest ? "That's the smallest pool that holds" : "Your pool holds, but so does a smaller one",
                sentences,
                Optional.of(smallest ? Rating.GOOD : Rating.HARD));
    }
}
