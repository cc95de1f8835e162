package onsite.app.exercises.incident;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.platform.html.PlotArea;
import onsite.app.platform.registry.Recommendation;
import onsite.exercise.text.HumanFormat;
import onsite.incident.capacity.CapacityAssessment;
import onsite.incident.capacity.CapacityExercise;
import onsite.incident.capacity.LoadTestResult;
import onsite.incident.shift.DebriefPhrases;
import onsite.incident.shift.ShiftEvent;
import onsite.simulation.advice.Bottleneck;
import onsite.simulation.design.ArchitectureFile;
import onsite.simulation.run.Simulation;
import onsite.simulation.run.SimulationResult;

/// The view model of a capacity exercise in its current state.
public record CapacityView(CapacityExercise exercise, String address, List<ShiftEvent> events) {

    /// The view model of `measured.jte`.
    public record Result(CapacityView runs, String start, Optional<Recommendation> next) {}

    /// A run in the simulator.
    ///
    /// @param full the saturated component, or `Nothing`
    public record Simulated(LoadTestResult real, double throughput, String p99, String full) {}

    public CapacityView {
        events = List.copyOf(events);
    }

    public boolean isReady() {
        return events.stream().anyMatch(ShiftEvent.Ready.class::isInstance);
    }

    /// Whether a load test is running.
    public boolean isBusy() {
        return events.reversed().stream()
                .takeWhile(event -> !(event instanceof ShiftEvent.Done))
                .anyMatch(ShiftEvent.Action.class::isInstance);
    }

    /// Empty until the candidate has answered.
    public Optional<List<Integer>> answer() {
        return ShiftEvent.all(events, ShiftEvent.Guess.class).stream()
                .findFirst()
                .map(event -> Stream.of(event.guess().split(" "))
                        .filter(word -> word.matches("\\d{1,4}"))
                        .map(Integer::valueOf)
                        .toList())
                .filter(numbers -> numbers.size() == exercise.answers().size());
    }

    /// Such as `Smallest pool: 4.`; empty until the candidate has answered.
    public String answerInWords() {
        return answer().map(numbers -> IntStream.range(0, numbers.size())
                        .mapToObj(at -> exercise.answers().get(at).label() + ": " + numbers.get(at) + ".")
                        .collect(Collectors.joining(" ")))
                .orElse("");
    }

    public String state() {
        if (!isReady()) {
            return "The shop is starting.";
        }
        if (answer().isPresent()) {
            int runs = exercise.checks(answer().get()).size();
            return "Checking your answer: run %s of %s. Each takes about half a minute."
                    .formatted(Math.min(runs, checks().size() + 1), runs);
        }
        return isBusy() ? "Measuring. That takes about half a minute." : "The shop is ready.";
    }

    private static List<LoadTestResult> runs(Stream<ShiftEvent> some) {
        return ShiftEvent.all(some.toList(), ShiftEvent.Run.class).stream()
                .map(LoadTestResult::of)
                .toList();
    }

    /// The candidate's own runs.
    public List<LoadTestResult> trials() {
        return runs(events.stream().takeWhile(event -> !(event instanceof ShiftEvent.Guess)));
    }

    /// The runs that check the answer.
    public List<LoadTestResult> checks() {
        return runs(events.stream().dropWhile(event -> !(event instanceof ShiftEvent.Guess)));
    }

    public CapacityAssessment assessment() {
        return answer().map(answer -> CapacityAssessment.of(exercise, answer, checks()))
                .orElse(new CapacityAssessment(
                        "The shop stopped before you answered",
                        List.of("This attempt doesn't count."),
                        Optional.empty()));
    }

    /// The same runs in the simulator.
    public List<Simulated> simulated() {
        List<CapacityExercise.Setup> setups = answer().map(exercise::checks).orElse(List.of());
        return checks().stream()
                .filter(run -> setups.contains(run.setup()))
                .flatMap(run -> simulated(run).stream())
                .toList();
    }

    private Optional<Simulated> simulated(LoadTestResult real) {
        return ArchitectureFile.read(exercise.architecture(real.setup()), (_, _) -> {})
                .map(architecture -> {
                    SimulationResult run = Simulation.run(architecture);
                    Bottleneck limit = Bottleneck.of(run);
                    return new Simulated(
                            real,
                            run.whole().all().throughput(),
                            SignalDetailBuilder.millis(
                                    1000 * run.whole().all().latency(99).value()),
                            limit.isFull()
                                    ? HumanFormat.capitalize(limit.component().name())
                                    : "Nothing");
                });
    }

    /// A run's label, such as `17 a second, 1 server, pool of 4`. Omits the parameters that are fixed in this
    /// exercise.
    public String name(LoadTestResult run) {
        CapacityExercise.Setup setup = run.setup();
        String servers = DebriefPhrases.count(setup.servers(), "server", "servers");
        return switch (exercise) {
            case HOW_MANY_CUSTOMERS -> setup.load() + " a second";
            case THIRD_SERVER -> servers + ", " + setup.load() + " a second";
            case SMALLEST_POOL -> servers + ", pool of " + setup.connections();
        };
    }

    public static String time(int millis) {
        return SignalDetailBuilder.millis(millis);
    }

    public static String decimal(double value) {
        return PlotArea.fixed(value);
    }
}
