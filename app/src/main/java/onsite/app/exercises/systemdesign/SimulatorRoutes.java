package onsite.app.exercises.systemdesign;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.drawing.DiagramFormEdits;
import onsite.app.platform.drawing.WhiteboardView;
import onsite.app.platform.store.SerialTaskRunner;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageDraft;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.Routes;
import onsite.catalog.file.UnreadableFileException;
import onsite.catalog.file.UntrustedFolder;
import onsite.simulation.advice.SuggestedFix;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.ArchitectureFile;
import onsite.simulation.design.Component;
import onsite.simulation.design.OfferedLoad;
import onsite.simulation.run.Simulation;
import onsite.simulation.run.SimulationResult;
import onsite.systemdesign.drawing.DiagramLayout;
import onsite.systemdesign.drawing.DiagramShapeExtractor;
import onsite.systemdesign.drawing.PartSettings;

/// The simulator without an interview. Each form sends the whole design, and the page keeps it as a draft. Each example
/// has a draft of its own, and so does a design that another page has sent.
record SimulatorRoutes(AppContext app, SerialTaskRunner simulations) implements Routes {
    static final String PATH = "/simulator";
    private static final String EXAMPLES = "failures";
    private static final String DRAFT = "simulator";

    /// Stands for an example when another page, such as a lesson, has sent the design.
    private static final String SENT = "sent";

    private static final String YAML = ".yaml";

    /// The limit on component visits in an interactive run, which then takes a few seconds.
    private static final double VISITS_MAX = 3e7;

    /// Enough visits for a steady-state run.
    private static final double VISITS_ENOUGH = 2e6;

    private static final String LOAD = """
            load: {rate: 5000/s}
            objective: {p99: 50ms, errors: 0.1%}
            budget: $4000
            run: {warmup: 2s, duration: 20s}
            """;

    private static final String FIRST = LOAD + """
            entry: balancer
            components:
              balancer:
                kind: balancer
                machines: 2
                calls: [web]
              web:
                kind: service
                machines: 2
                calls: [cache]
              cache:
                kind: cache
                machines: 2
                hits: 0.9
                misses: [database]
              database:
                kind: database
                machines: 1
            """;

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, this::open);
        routes.post(PATH, this::act);
    }

    private void open(Context context) {
        SimulatorView.Sheet sheet =
                sheet(context, FormParams.query(context, "example").orElse(""));
        show(
                context,
                sheet,
                sheet.draft().stored().map(it -> it.text().source()).orElse(sheet.starter()),
                "");
    }

    /// @param example empty for the first design
    private SimulatorView.Sheet sheet(Context context, String example) {
        String starter = example.isEmpty() || example.equals(SENT) ? FIRST : example(example);
        boolean isPost = context.method().equals(HandlerType.POST);
        String name = example.isEmpty() ? DRAFT : DRAFT + "." + example;
        return new SimulatorView.Sheet(
                example,
                FormParams.address(PATH, Map.of("example", example)),
                starter,
                PageDraft.ofForm(app.user(context).journal().drafts(), name),
                isPost ? Optional.of(DiagramFormEdits.text(context, "text")) : Optional.empty(),
                isPost && context.formParam("example") == null);
    }

    /// `do` is `add`, `run`, `advise`, or `apply`, which runs the text in `advised`. Without it,
    /// the design is only drawn, after the whiteboard's edit in `what`, if there is one.
    private void act(Context context) {
        String action = DiagramFormEdits.text(context, "do");
        String text = DiagramFormEdits.text(context, action.equals("apply") ? "advised" : "text");
        if (context.formParam("what") != null) {
            text = DiagramFormEdits.change(context, replacesExample(context, text) ? LOAD : text, false)
                    .text();
        }
        try {
            text = action.equals("add")
                    ? DiagramFormEdits.add(context, text, false).text()
                    : text;
            if (action.equals("apply") && context.formParam("text") != null) {
                // Parts may have moved since the advice.
                text = DiagramLayout.with(text, DiagramLayout.of(DiagramFormEdits.text(context, "text")));
            }
        } catch (IllegalArgumentException _) {
            // The text isn't YAML, and the page says where.
        }
        show(context, sheet(context, Objects.requireNonNullElse(context.formParam("example"), SENT)), text, action);
    }

    /// An imported drawing takes the place of the first design, unless somebody has changed that.
    private static boolean replacesExample(Context context, String text) {
        return "import".equals(context.formParam("what"))
                && DiagramLayout.without(text).strip().equals(FIRST.strip());
    }

    private void show(Context context, SimulatorView.Sheet sheet, String text, String action) {
        var mistakes = new ArrayList<String>();
        Optional<Architecture> design = ArchitectureFile.read(
                text, (line, sentence) -> mistakes.add(DiagramEditorView.mistake(line, sentence)));
        Optional<Architecture> runnable = design.map(SimulatorRoutes::shortened);
        if (runnable.filter(it -> visits(it) > VISITS_MAX).isPresent()) {
            mistakes.add(
                    "This run is too long for the browser, whose limit is " + Math.round(VISITS_MAX / 1e6)
                            + " million calls. Shorten it, as in run: {warmup: 5s, duration: 30s}, or use onsite design simulate.");
        }
        Optional<SimulatorView.Result> result =
                mistakes.isEmpty() && List.of("run", "advise", "apply").contains(action)
                        ? runnable.map(it -> simulations.inTurn(() -> result(text, it, action.equals("advise"))))
                        : Optional.empty();
        var view = new SimulatorView(
                sheet,
                text,
                DiagramEditorView.firstFew(mistakes),
                design,
                result,
                result.map(SimulatorView.Result::busy).orElseGet(() -> earlierUtilization(context, text)),
                !text.equals(FIRST) && DiagramLayout.of(text).isEmpty(),
                examples().stream().map(this::introduced).toList());
        app.show(context, "exercises/systemdesign/simulator", "Simulator", Section.PRACTICE, view);
    }

    /// The page sends its last run's figures back, and they stay on the board until the design changes.
    private static Map<String, Double> earlierUtilization(Context context, String text) {
        Map<String, Double> busy = new HashMap<>();
        if (WhiteboardView.version(text).equals(context.formParam("ran"))) {
            for (String name : DiagramShapeExtractor.names(text)) {
                String share = FormParams.field(context, "busy." + name);
                if (share.matches("\\d\\.\\d+(E-\\d+)?")) {
                    busy.put(name, Double.parseDouble(share));
                }
            }
        }
        return busy;
    }

    private SimulatorView.Example introduced(String name) {
        String first = example(name).lines().findFirst().orElse("");
        return new SimulatorView.Example(name, first.startsWith("# ") ? first.substring(2) : "");
    }

    private static double visits(Architecture design) {
        double busiest = design.events().stream()
                .mapToDouble(event -> OfferedLoad.of(design.at(event.at())).total())
                .reduce(OfferedLoad.of(design).total(), Math::max);
        return busiest * (design.warmup() + design.duration());
    }

    private static Architecture shortened(Architecture design) {
        double seconds = Math.max(20, VISITS_ENOUGH / OfferedLoad.of(design).total());
        return design.isSteady() && seconds < design.duration()
                ? design.during(List.of(), Math.min(design.warmup(), seconds / 4), Math.rint(seconds))
                : design;
    }

    private static SimulatorView.Result result(String text, Architecture design, boolean advise) {
        SimulationResult run = Simulation.run(design);
        if (!advise || run.meetsObjectives()) {
            return SimulatorView.Result.of(run, Optional.empty());
        }
        Optional<SuggestedFix> remedy = SuggestedFix.find(run);
        String advised = remedy.filter(
                        it -> it.resized(design).size() == it.changes().size())
                .map(it -> resized(text, design, it.resized(design)))
                .orElse("");
        return SimulatorView.Result.of(
                run, Optional.of(new SimulatorView.Advice(SimulationResultSentences.advice(design, remedy), advised)));
    }

    /// @return empty if the text can't be edited
    private static String resized(String old, Architecture design, List<Component> parts) {
        String text = old;
        try {
            for (Component part : parts) {
                SuggestedFix.Setting size = SuggestedFix.sizeOf(design, part);
                if (size.key().equals("servers") && part.slots() > 1 && part.servers() % part.slots() == 0) {
                    size = new SuggestedFix.Setting("machines", String.valueOf(part.machines()));
                }
                text = new PartSettings(false).set(text, part.name(), size.key(), size.value());
            }
            return text;
        } catch (IllegalArgumentException _) {
            return "";
        }
    }

    private List<String> examples() {
        try {
            UntrustedFolder root = UntrustedFolder.open(app.content().root());
            return !root.has(EXAMPLES)
                    ? List.of()
                    : root.folder(EXAMPLES).names().stream()
                            .filter(name -> name.endsWith(YAML))
                            .map(name -> name.replace(YAML, ""))
                            .toList();
        } catch (UnreadableFileException _) {
            return List.of();
        }
    }

    private String example(String name) {
        if (!examples().contains(name)) {
            throw Refusals.notFound("No such example", "Choose an example on the simulator's page.");
        }
        try {
            return UntrustedFolder.open(app.content().root()).folder(EXAMPLES).read(name + YAML);
        } catch (UnreadableFileException e) {
            throw new IllegalStateException("the example " + name + " can't be read", e);
        }
    }
}
