package onsite.app.exercises.systemdesign;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.app.platform.drawing.DesignCanvas;
import onsite.app.platform.drawing.WhiteboardView;
import onsite.simulation.design.ComponentKind;
import onsite.systemdesign.ComponentServiceTimes;
import onsite.systemdesign.HiddenRequirement;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.RequestPathRequirement;
import onsite.systemdesign.RequestType;
import onsite.systemdesign.drawing.DiagramShapeExtractor;
import onsite.systemdesign.drawing.DiagramShapeExtractor.Shape;
import onsite.systemdesign.faults.CandidateDesign;
import onsite.systemdesign.session.DesignPhase;
import onsite.systemdesign.session.DesignSession;

/// The view model of the design editor: the diagram, its cost, and its unmet requirements.
///
/// @param at the name of the selected component or arrow
/// @param drawing empty if the design is invalid
/// @param mistakes its first validation errors
public record DiagramEditorView(
        DesignSession now, List<Shape> shapes, String at, Optional<CandidateDesign> drawing, List<String> mistakes) {
    private static final int MISTAKES_SHOWN = 5;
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
        Optional<CandidateDesign> drawing =
                now.design().drawn((line, sentence) -> mistakes.add(mistake(line, sentence)));
        return new DiagramEditorView(
                now,
                DiagramShapeExtractor.of(now.drawing()).orElse(List.of()),
                at,
                drawing,
                now.design().hasDrawn() ? firstFew(mistakes) : List.of());
    }

    static String mistake(int line, String sentence) {
        return line == 0 ? sentence : "Line " + line + ": " + sentence;
    }

    /// One wrong habit repeats in every part, and a long list hides the drawing.
    static List<String> firstFew(List<String> mistakes) {
        if (mistakes.size() <= MISTAKES_SHOWN + 1) {
            return mistakes;
        }
        List<String> shown = new ArrayList<>(mistakes.subList(0, MISTAKES_SHOWN));
        shown.add("Fix these first. There are " + (mistakes.size() - MISTAKES_SHOWN) + " more errors.");
        return shown;
    }

    public DesignCanvas canvas() {
        return DesignCanvas.inInterview(now.board(), at, Map.of());
    }

    public WhiteboardView whiteboard(String address) {
        WhiteboardView view = WhiteboardView.of(
                now.board(),
                canvas(),
                true,
                kinds(),
                name -> drawing.map(it -> it.assumptions(name)).orElse(""),
                address);
        return now.isSimulated() ? view : view.withoutSimulation();
    }

    public List<String> remarks() {
        return drawing.map(CandidateDesign::remarks).orElse(List.of());
    }

    /// Until the design begins, the candidate has to ask what it has to do.
    public boolean showsNeeds() {
        return now.isSimulated() && now.step().compareTo(DesignPhase.DESIGN) >= 0;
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

    /// The requirements. Meeting them is part of the question, so a hint only appears once the interviewer gives
    /// it.
    public List<Requirement> needs() {

        List<Requirement> all = new ArrayList<>();
        for (RequestPathRequirement need : now.interview().needs()) {
            boolean met = drawing.filter(it -> !it.unmet().contains(need)).isPresent();
            boolean hinted = now.isRepair() || now.transcript().hasHinted(need.hint());
            all.add(new Requirement(need.says(), met, hinted && !met && drawing.isPresent() ? need.hint() : ""));
        }
        return all;
    }

    private Optional<Shape> selected() {
        return shapes.stream().filter(shape -> shape.name().equals(at)).findFirst();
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

    public List<Price> prices() {
        return Stream.of(ComponentKind.values())
                .filter(kind ->
                        kind != ComponentKind.POOL && kind != ComponentKind.SCHEDULER && kind != ComponentKind.OTHER)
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
