package onsite.app.exercises.systemdesign;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.app.platform.drawing.DesignCanvas;
import onsite.simulation.design.Component;
import onsite.simulation.design.ComponentKind;
import onsite.systemdesign.CandidateDesign;
import onsite.systemdesign.ComponentServiceTimes;
import onsite.systemdesign.DesignSession;
import onsite.systemdesign.DiagramShapeExtractor;
import onsite.systemdesign.DiagramShapeExtractor.Arrow;
import onsite.systemdesign.DiagramShapeExtractor.Shape;
import onsite.systemdesign.HiddenRequirement;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.RequestPathRequirement;
import onsite.systemdesign.RequestType;

/// The view model of the design editor: the diagram, its cost, and its unmet requirements.
///
/// @param at the name of the selected component or arrow
/// @param drawing empty if the design is invalid
/// @param mistakes its validation errors
public record DiagramEditorView(
        DesignSession now, List<Shape> shapes, String at, Optional<CandidateDesign> drawing, List<String> mistakes) {
    private static final Set<String> CALLERS = Set.of("balancer", "service", "sockets", "worker", "queue");

    /// @param hint empty unless the interviewer has pointed this out
    public record Requirement(String says, boolean met, String hint) {}

    /// @param serves one machine's throughput
    public record Price(String kind, String note, String takes, String serves, String price) {}

    public DiagramEditorView {
        shapes = List.copyOf(shapes);
        mistakes = List.copyOf(mistakes);
    }

    static DiagramEditorView of(DesignSession now, String at) {
        var mistakes = new ArrayList<String>();
        Optional<CandidateDesign> drawing = now.drawn((line, sentence) -> mistakes.add(mistake(line, sentence)));
        return new DiagramEditorView(
                now,
                DiagramShapeExtractor.of(now.drawing()).orElse(List.of()),
                at,
                drawing,
                now.hasDrawn() ? mistakes : List.of());
    }

    static String mistake(int line, String sentence) {
        return line == 0 ? sentence : "Line " + line + ": " + sentence;
    }

    public DesignCanvas canvas() {
        return DesignCanvas.of(now.drawing(), at, Map.of());
    }

    public List<String> names() {
        return shapes.stream().map(Shape::name).toList();
    }

    /// The request types.
    public List<String> kinds() {
        return now.interview().requests().stream().map(RequestType::id).toList();
    }

    public String cost() {
        return drawing.map(it -> MetricFormat.dollars(it.cost())).orElse("");
    }

    /// Empty until the candidate has asked for it.
    public String budget() {
        return now.confirmed().stream().anyMatch(HiddenRequirement::isBudget) ? MetricFormat.dollars(now.budget()) : "";
    }

    public boolean overBudget() {
        return !budget().isEmpty()
                && drawing.filter(it -> it.cost() > now.budget()).isPresent();
    }

    /// The requirements. Meeting them is part of the question, so a hint only appears once the interviewer gives it.
    public List<Requirement> needs() {
        boolean free = (now.hasRun() && !now.converses()) || now.isRepair();
        List<Requirement> all = new ArrayList<>();
        for (RequestPathRequirement need : now.interview().needs()) {
            boolean met = drawing.filter(it -> !it.unmet().contains(need)).isPresent();
            boolean hinted = free || now.transcript().hasHinted(need.hint());
            all.add(new Requirement(need.says(), met, hinted && !met && drawing.isPresent() ? need.hint() : ""));
        }
        return all;
    }

    public Optional<Shape> selected() {
        return shapes.stream().filter(shape -> shape.name().equals(at)).findFirst();
    }

    /// A call with the component that makes it.
    public record Connection(String from, Arrow arrow) {}

    public Optional<Connection> selectedCall() {
        return shapes.stream()
                .flatMap(shape -> shape.arrows().stream().map(arrow -> new Connection(shape.name(), arrow)))
                .filter(call ->
                        DesignCanvas.arrow(call.from(), call.arrow().to()).equals(at))
                .findFirst();
    }

    /// The parts that a component calls, in order.
    public List<String> callees(String from) {
        return shapes.stream()
                .filter(shape -> shape.name().equals(from))
                .flatMap(shape -> shape.arrows().stream().map(Arrow::to))
                .distinct()
                .toList();
    }

    /// The likely caller of the next component: the selected one, or else the last that isn't just a store.
    public String caller() {
        return selected()
                .or(() -> shapes.reversed().stream()
                        .filter(it -> CALLERS.contains(it.setting("kind")))
                        .findFirst())
                .or(() -> shapes.reversed().stream().findFirst())
                .map(Shape::name)
                .orElse("");
    }

    /// The components that the selected one can call.
    public List<String> others() {
        return names().stream().filter(name -> !name.equals(at)).toList();
    }

    public boolean calls(String other) {
        return selected().stream()
                .flatMap(it -> it.arrows().stream())
                .anyMatch(it -> it.to().equals(other));
    }

    /// The options for a call's request types: all, one, or all but one.
    public List<String> choices(Arrow call) {
        Set<String> choices = new LinkedHashSet<>(List.of(""));
        choices.addAll(kinds());
        for (String without : kinds().reversed()) {
            choices.add(String.join(
                    ", ", kinds().stream().filter(it -> !it.equals(without)).toList()));
        }
        choices.add(call.setting("for"));
        return List.copyOf(choices);
    }

    private Optional<Component> part() {
        return drawing.map(it -> it.architecture().components().get(at));
    }

    /// The selected component's machine count; empty if it has none.
    public String machines() {
        return part().map(it -> it.cost().orElse(0.0) > 0 ? String.valueOf(it.machines()) : "")
                .orElse(selected().map(it -> it.setting("machines")).orElse(""));
    }

    /// The speed and price of the selected component, as a sentence.
    public String about() {
        return part().flatMap(Component::kind)
                .map(this::price)
                .map(it -> it.serves().isEmpty()
                        ? "In this system, a request takes %s. It costs nothing.".formatted(it.takes())
                        : "In this system, a request takes %s. One machine serves %s, for %s a month."
                                .formatted(it.takes(), it.serves(), it.price()))
                .orElse("");
    }

    public List<Price> prices() {
        return Stream.of(ComponentKind.values())
                .filter(kind -> kind != ComponentKind.POOL)
                .map(this::price)
                .toList();
    }

    private Price price(ComponentKind kind) {
        ComponentServiceTimes speeds = now.interview().speeds();
        double seconds = speeds.service(kind).mean();
        boolean isFree = kind.dollars() == 0;
        String hits = speeds.hits(kind) == 0
                ? "no hits in this system"
                : SimulationUnitFormat.share(speeds.hits(kind)) + " hits";
        String note = switch (kind) {
            case CACHE -> hits + ", or a store if it calls nothing";
            case MEMORY -> "inside a service; " + hits + ", or a full copy if it calls nothing";
            case CDN -> hits;
            case SOCKETS -> "WebSocket gateway";
            case INDEX -> "a query over all shards";
            default -> "";
        };
        return new Price(
                kind.id(),
                speeds.effect(kind).map(effect -> "each call " + effect).orElse(note),
                SimulationUnitFormat.time(seconds),
                isFree ? "" : SimulationUnitFormat.rate(kind.slots() / seconds),
                isFree ? "free" : MetricFormat.dollars(kind.dollars()));
    }
}
