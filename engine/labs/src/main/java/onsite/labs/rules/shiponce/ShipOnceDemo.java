package onsite.labs.rules.shiponce;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import onsite.labs.program.CodeRejectedException;
import onsite.labs.program.LabProcess;
import onsite.labs.rules.toolkit.ServerCrashes;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedNetwork;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;

/// Demonstrates a "Ship once" program on any [OrderQueue]: once without faults, and then with each of the two crashes
/// that make a broker deliver an order twice.
///
/// A dry run finds when the program publishes and acknowledges, so that the crashes hit those moments. The servers'
/// clocks and disks are simulated, and wait for the queue.
///
/// @param broker its display name, such as `RabbitMQ`
/// @param queues an empty one for each scene
public record ShipOnceDemo(LabProcess program, String broker, Supplier<OrderQueue> queues) {
    public static final String LAB = "ship-once";

    /// The stage that guarantees exactly one shipment.
    private static final int STAGE = 3;

    private static final int DOWNTIME = 200;
    private static final int WRITES_KEPT = 1_000;
    private static final ClientRequest TEA =
            ClientRequest.of(10, 1, ServerCrashes.SERVER, ExactlyOnceShippingRules.ORDER, "ann", "k1", "tea");

    /// @param at milliseconds on the simulated clock
    public record Line(int at, String text) {}

    /// @param shipments the lines of n2's file at the end
    /// @param mistake a sentence
    public record Scene(String title, List<Line> lines, List<String> shipments, Optional<String> mistake) {
        public Scene {
            lines = List.copyOf(lines);
            shipments = List.copyOf(shipments);
        }
    }

    /// Plays the scenes, skipping a crash if the program never reaches its moment.
    public List<Scene> play() throws IOException, InterruptedException, CodeRejectedException {
        SimulatedRun rehearsal = played(new SimulatedOrderQueue(), List.of(TEA), List.of());
        var scenes = new ArrayList<Scene>();
        scenes.add(scene("Ann clicks twice", List.of(TEA, TEA.at(100).by(2)), List.of()));
        Optional<Integer> published = first(rehearsal, OrderBroker.Step.PUBLISHED);
        if (published.isPresent()) {
            int at = published.get() + 1;
            scenes.add(scene(
                    "The shop crashes before it hears the confirmation",
                    List.of(TEA),
                    List.of(crash(at, ServerCrashes.SERVER))));
        }
        Optional<Integer> acknowledged = first(rehearsal, OrderBroker.Step.ACKNOWLEDGED);
        if (acknowledged.isPresent()) {
            int at = acknowledged.get() - SimulatedNetwork.MILLISECONDS;
            scenes.add(scene(
                    "The warehouse crashes before its acknowledgment gets out",
                    List.of(TEA),
                    List.of(crash(at, OrderBroker.WAREHOUSE))));
        }
        return scenes;
    }

    /// Only the process dies, so what it has written survives even without a sync.
    private static Fault crash(int at, String server) {
        return Fault.crash(at, at + DOWNTIME, server).with(Fault.AFTER_EVERYTHING, WRITES_KEPT);
    }

    private static Optional<Integer> first(SimulatedRun run, OrderBroker.Step step) {
        return ExactlyOnceShippingRules.broker(run).events().stream()
                .filter(it -> it.step() == step)
                .map(OrderBroker.Event::at)
                .findFirst();
    }

    private SimulatedRun played(OrderQueue queue, List<ClientRequest> requests, List<Fault> faults)
            throws IOException, InterruptedException, CodeRejectedException {
        Optional<Fault> outage = faults.stream()
                .filter(it -> it.server().equals(OrderBroker.WAREHOUSE))
                .findFirst();
        var rules = new ExactlyOnceShippingRules(STAGE, () -> new OrderBroker(queue, outage));
        SimulatedRun run = SimulatedRun.of(rules, new Story(2, 1, requests, faults, List.of()));
        try {
            program.play(List.of(run).iterator(), _ -> {});
        } catch (LabProcess.Halted _) {
            // The run has recorded its failure.
        }
        return run;
    }

    private Scene scene(String title, List<ClientRequest> requests, List<Fault> faults)
            throws IOException, InterruptedException, CodeRejectedException {
        SimulatedRun run;
        try (OrderQueue queue = queues.get()) {
            run = played(queue, requests, faults);
        }
        var lines = new ArrayList<Line>();
        requests.forEach(it -> lines.add(new Line(it.at(), "Ann orders tea with the key k1.")));
        for (Fault crash : faults) {
            lines.add(new Line(crash.at(), crash.server() + " crashes."));
            lines.add(new Line(crash.until(), crash.server() + " restarts."));
        }
        ExactlyOnceShippingRules.broker(run).events().forEach(it -> lines.add(new Line(it.at(), told(it))));
        lines.sort(Comparator.comparingInt(Line::at));
        return new Scene(title, lines, ShipmentChecker.lines(run), run.mistake().map(RuleViolation::sentence));
    }

    private String told(OrderBroker.Event event) {
        String order = "\"" + event.order() + "\"";
        return switch (event.step()) {
            case PUBLISHED -> broker + " stores " + order + ", and confirms it.";
            case DELIVERED -> broker + " delivers " + order + " with redelivered = false.";
            case REDELIVERED -> broker + " delivers " + order + " with redelivered = true.";
            case ACKNOWLEDGED -> broker + " gets n2's acknowledgment, and deletes the message.";
            case DISCONNECTED -> "n2's connection closes.";
            case CONNECTED -> "n2 connects again.";
        };
    }
}
