package onsite.app.exercises.systemdesign;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.simulation.design.ComponentKind;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.Invariant;
import onsite.systemdesign.estimates.CalculationStep;
import onsite.systemdesign.session.DesignDiscussion;
import onsite.systemdesign.session.DesignSession;

/// Describes the room in plain text, for an app that holds the interview. It says no more than `room.jte` shows.
record DesignRoomText(DesignRoomView room) {
    private static final String FORMAT = """
        A drawing is YAML, such as:
          entry: web
          components:
            web: {kind: service, machines: 2, calls: [cache, {to: jobs, wait: false}]}
            cache: {kind: cache, machines: 2, misses: [db]}
            jobs: {kind: queue, machines: 2}
            db: {kind: database, machines: 2}
        `calls` are made in order, and `misses` is what a cache asks when it doesn't have the value. A call can \
        have `for: KIND` (only that kind of request), `share: 0.3`, `wait: false`, `timeout: 50ms`, \
        `required: false` and `fallback: PART`. `requests: {KIND: {entry: PART}}` lets one kind of request begin \
        elsewhere. A part can have `product: postgres`, `shards: 8` and `replicas: 2` instead of machines, \
        `hot: 30%`, `assume: {takes: 2ms, hits: 95%}`, and any text under `tables`, `shardKey`, `topics` and \
        `note`. A managed product has `headroom: 3x` instead of machines, and a scheduler has `every: 1m` and \
        `jobs: 500`. A call can have a `label`. With `simulated: false`, a part or a call is only drawn. \
        Sticky notes are a list under the top-level key `notes`.\
        """;

    String text() {
        DesignSession now = room.now();
        if (now.isOver()) {
            return "The interview is over.";
        }
        List<String> parts = new ArrayList<>();
        parts.add("Step: " + now.step().label() + ".");
        parts.add("The problem: " + now.interview().problem());
        parts.add(list("Confirmed", room.confirmed().stream()));
        parts.add(heard());
        parts.addAll(
                switch (now.step()) {
                    case CLARIFY -> List.of("The candidate asks about the requirements. The next step is `estimate`.");
                    case ESTIMATE ->
                        now.isSimulated()
                                ? estimates()
                                : List.of("The candidate estimates the load in words. The next step is `design`.");
                    case DESIGN ->
                        now.isSimulated()
                                ? design()
                                : List.of(
                                        drawing(),
                                        FORMAT,
                                        notes(),
                                        "Nothing simulates this design. The next step is `deep-dive`.");
                    case DEEP_DIVE, WRAP_UP -> now.isWrappingUp() ? wrapUp() : dive();
                });
        return parts.stream().filter(part -> !part.isEmpty()).collect(Collectors.joining("\n\n"));
    }

    private String heard() {
        DesignHeardView heard = room.heard();
        Stream<String> notes = Stream.of(
                        heard.routes().stream().map(DesignHeardView.Route::words),
                        heard.remarks().stream(),
                        heard.settings().stream().map(DesignHeardView.Setting::words))
                .flatMap(it -> it);
        Stream<String> open = room.now().review().questions().stream()
                .map(each -> "`%s`: %s %s"
                        .formatted(each.id(), each.ask(), each.choices().isEmpty() ? "A number." : each.choices()));
        return (list("How the simulator reads it", notes) + "\n\n"
                        + list(
                                "Still open. Ask the candidate, and pass their answer to the action `settle`, with the"
                                        + " fields id and value",
                                open))
                .strip();
    }

    private List<String> estimates() {
        return List.of(
                list("Estimates, by id", room.sums().stream().map(DesignRoomText::estimate)),
                "The candidate writes each as a calculation from the interviewer's numbers, such as `20M users ×"
                        + " 10/day ÷ 86,400`. The next step is `design`.");
    }

    private static String estimate(DesignRoomView.Sum sum) {
        String trouble = sum.steps().stream().map(CalculationStep::trouble).collect(Collectors.joining(" "));
        String written = sum.text().isBlank()
                ? "nothing yet"
                : "`%s` → %s".formatted(sum.text().strip(), (sum.result() + " " + trouble).strip());
        return "`%s`, %s%s: %s".formatted(sum.id(), sum.label(), sum.counts() ? "" : " (optional)", written);
    }

    private List<String> design() {
        DiagramEditorView board = room.board();
        String kinds = Stream.of(ComponentKind.values())
                .filter(kind -> kind != ComponentKind.POOL)
                .map(ComponentKind::id)
                .collect(Collectors.joining(", "));
        return List.of(
                drawing(),
                list("Errors in the drawing", board.mistakes().stream()),
                list("About the simulation", board.remarks().stream()),
                list(
                        "What it has to do",
                        board.needs().stream()
                                .map(need -> ((need.met() ? "Done: " : "Not yet: ") + need.says() + ". " + need.hint())
                                        .strip())),
                board.cost().isEmpty()
                        ? ""
                        : "It costs " + board.cost() + " a month"
                                + (board.budget().isEmpty() ? "." : ", of " + board.budget() + "."),
                FORMAT + " Kinds of part: %s. Kinds of request: %s.".formatted(kinds, String.join(", ", board.kinds())),
                prices(),
                notes(),
                room.dive()
                        .filter(dive -> dive.result().isPresent())
                        .map(dive -> "The candidate can run this again: " + dive.ask())
                        .orElse(""),
                "The step `deep-dive` runs the drawing at peak, and goes on to the next question.");
    }

    private List<String> dive() {

        DesignRoomView.Dive dive = room.dive().orElseThrow();
        boolean predicts = dive.dive().event().isPresent() && dive.result().isEmpty();
        return List.of(
                "The question: " + dive.ask(),
                predicts
                        ? list(
                                "Before the run, the candidate predicts these fields",
                                dive.dive().predict().stream().map(this::field))
                        : "",
                predicts ? prices() : "",
                dive.result().map(DesignRoomText::result).orElse(""),
                drawing(),
                "The candidate explains it in words. They can always go on to the next question, back to the step"
                        + " `design`, or on to the step `wrap-up`.");
    }

    private String field(DeepDiveQuestion.Prediction prediction) {
        String form = prediction.measure() == DeepDiveQuestion.Measure.BOTTLENECK
                ? "one of " + String.join(", ", room.board().names())
                : prediction.unit().map(unit -> "a number, in " + unit).orElse("a number");
        return "`%s`: %s (%s)"
                .formatted(
                        prediction.measure().id(),
                        prediction.ask().orElse(prediction.measure().label()),
                        form);
    }

    private static String result(SimulationResultView result) {
        Stream<String> rows = result.rows().stream()
                .map(row -> row.name() + ": " + row.measured()
                        + (row.predicted().isEmpty() ? "" : ". Predicted: " + row.predicted())
                        + (row.objective().isEmpty() ? "" : ". Objective: " + row.objective()));
        return "The simulation: " + result.headline() + ". " + result.summary() + "\n" + list("Measured", rows);
    }

    private List<String> wrapUp() {
        Optional<Invariant> open = room.now().openInvariant();
        if (open.isPresent()) {
            return List.of(
                    "The question: " + open.get().question(room.now()),
                    drawing(),
                    notes(),
                    "The candidate explains it in words, and goes on to the next question. They can also go back to"
                            + " the step `design`.");
        }
        return List.of(
                drawing(),
                notes(),
                "The candidate names the next bottleneck, the single points of failure, and what they gave up. Then"
                        + " they end the interview.");
    }

    private String drawing() {
        String drawing = room.now().drawing();
        return drawing.isBlank() ? "Nothing is drawn yet." : "The drawing:\n" + drawing.strip();
    }

    private String prices() {
        return list(
                "Parts",
                room.board().prices().stream()
                        .map(it -> "%s: a request takes %s%s"
                                .formatted(
                                        it.kind(),
                                        it.takes(),
                                        it.serves().isEmpty()
                                                ? ""
                                                : "; one machine serves %s, for %s a month"
                                                        .formatted(it.serves(), it.price()))));
    }

    private String notes() {
        return list(
                "Notes, by field",
                Stream.of(note("api", DesignDiscussion.API_QUESTION), note("data", DesignDiscussion.DATA_QUESTION)));
    }

    private String note(String field, String question) {
        String written = room.now().written(field);
        return "`%s`: %s %s"
                .formatted(field, question, written.isBlank() ? "(Nothing yet.)" : "So far: " + written.strip());
    }

    /// Empty without items.
    private static String list(String title, Stream<String> items) {
        String text = items.map(item -> "\n- " + item).collect(Collectors.joining());
        return text.isEmpty() ? "" : title + ":" + text;
    }
}
