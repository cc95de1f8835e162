package onsite.app.systemdesign;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.app.desk.House;
import onsite.app.store.Turns;
import onsite.app.web.Chrome;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;
import onsite.catalog.file.Folder;
import onsite.catalog.file.UnreadableException;
import onsite.design.DrawnText;
import onsite.simulation.advice.Remedy;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.ArchitectureFile;
import onsite.simulation.design.Component;
import onsite.simulation.design.Demand;
import onsite.simulation.run.Run;
import onsite.simulation.run.Simulation;

/// The simulator without an interview. It stores nothing: each form sends the whole design.
final class SimulatorRoutes implements Routes {
    static final String PATH = "/simulator";
    private static final String EXAMPLES = "failures";
    private static final String YAML = ".yaml";

    /// The limit on component visits in an interactive run, which then takes a few seconds.
    private static final double VISITS_MAX = 3e7;

    /// Enough visits for a steady-state run.
    private static final double VISITS_ENOUGH = 2e6;

    private static final String FIRST = """
            load: {rate: 5000/s}
            objective: {p99: 50ms, errors: 0.1%}
            budget: $4000
            run: {warmup: 2s, duration: 20s}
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

    private final House house;
    private final Turns simulations;

    SimulatorRoutes(House house, Turns simulations) {
        this.house = house;
        this.simulations = simulations;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(
                PATH,
                context -> show(
                        context,
                        Optional.ofNullable(context.queryParam("example"))
                                .map(this::example)
                                .orElse(FIRST),
                        ""));
        routes.post(PATH, this::act);
    }

    /// `do` is `add`, `run`, `advise`, or `apply`, which runs the text in `advised`. Without it,
    /// the design is only drawn.
    private void act(Context context) {
        String action = Edits.text(context, "do");
        String text = Edits.text(context, action.equals("apply") ? "advised" : "text");
        try {
            text = action.equals("add") ? Edits.add(context, text, false).text() : text;
        } catch (IllegalArgumentException _) {
            // The text isn't YAML, and the page says where.
        }
        show(context, text, action);
    }

    private void show(Context context, String text, String action) {
        var mistakes = new ArrayList<String>();
        Optional<Architecture> design =
                ArchitectureFile.read(text, (line, sentence) -> mistakes.add(Board.mistake(line, sentence)));
        Optional<Architecture> runnable = design.map(SimulatorRoutes::shortened);
        if (runnable.filter(it -> visits(it) > VISITS_MAX).isPresent()) {
            mistakes.add("This run is too long for the browser. Shorten it, as in run: {warmup: 5s, duration: 30s},"
                    + " or use onsite design simulate.");
        }
        Optional<SimulatorView.Result> result = runnable.filter(_ ->
                        mistakes.isEmpty() && List.of("run", "advise", "apply").contains(action))
                .map(it -> simulations.inTurn(() -> result(text, it, action.equals("advise"))));
        house.show(
                context,
                "systemdesign/simulator",
                "Simulator",
                Chrome.Section.PRACTICE,
                new SimulatorView(
                        text,
                        mistakes,
                        design,
                        result,
                        !text.equals(FIRST),
                        examples().stream().map(this::introduced).toList()));
    }

    private SimulatorView.Example introduced(String name) {
        String first = example(name).lines().findFirst().orElse("");
        return new SimulatorView.Example(name, first.startsWith("# ") ? first.substring(2) : "");
    }

    private static double visits(Architecture design) {
        double busiest = design.events().stream()
                .mapToDouble(event -> Demand.of(design.at(event.at())).total())
                .reduce(Demand.of(design).total(), Math::max);
        return busiest * (design.warmup() + design.duration());
    }

    private static Architecture shortened(Architecture design) {
        double seconds = Math.max(20, VISITS_ENOUGH / Demand.of(design).total());
        return design.isSteady() && seconds < design.duration()
                ? design.during(List.of(), Math.min(design.warmup(), seconds / 4), Math.rint(seconds))
                : design;
    }

    private static SimulatorView.Result result(String text, Architecture design, boolean advise) {
        Run run = Simulation.run(design);
        if (!advise || run.meetsObjectives()) {
            return SimulatorView.Result.of(run, Optional.empty());
        }
        Optional<Remedy> remedy = Remedy.find(run);
        String advised = remedy.filter(
                        it -> it.resized(design).size() == it.changes().size())
                .map(it -> resized(text, it.resized(design)))
                .orElse("");
        return SimulatorView.Result.of(
                run, Optional.of(new SimulatorView.Advice(RunFindings.advice(design, remedy), advised)));
    }

    /// @return empty if the text can't be edited
    private static String resized(String old, List<Component> parts) {
        String text = old;
        try {
            for (Component part : parts) {
                boolean isWhole = part.slots() > 1 && part.servers() % part.slots() == 0;
                text = DrawnText.set(
                        text,
                        part.name(),
                        isWhole ? "machines" : "servers",
                        String.valueOf(isWhole ? part.machines() : part.servers()));
            }
            return text;
        } catch (IllegalArgumentException _) {
            return "";
        }
    }

    private List<String> examples() {
        try {
            Folder root = Folder.open(house.content().root());
            return !root.has(EXAMPLES)
                    ? List.of()
                    : root.folder(EXAMPLES).names().stream()
                            .filter(name -> name.endsWith(YAML))
                            .map(name -> name.replace(YAML, ""))
                            .toList();
        } catch (UnreadableException _) {
            return List.of();
        }
    }

    private String example(String name) {
        if (!examples().contains(name)) {
            throw new Refusal(404, "No such example", "Choose an example on the simulator's page.");
        }
        try {
            return Folder.open(house.content().root()).folder(EXAMPLES).read(name + YAML);
        } catch (UnreadableException e) {
            throw new IllegalStateException("the example " + name + " can't be read", e);
        }
    }
}
