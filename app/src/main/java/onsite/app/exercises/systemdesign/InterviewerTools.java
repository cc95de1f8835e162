package onsite.app.exercises.systemdesign;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.lifecycle.Session;
import onsite.debrief.Tool;
import onsite.interviewer.Reply;
import onsite.rubrics.JsonReplies;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.faults.CandidateDesign;
import onsite.systemdesign.faults.SimulationOutcome;
import onsite.systemdesign.interviewing.RelayedNotes;
import onsite.systemdesign.routes.OpenQuestion;
import onsite.systemdesign.routes.RouteWording;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignSession;

/// The tools of a model that holds a design interview. Each reads the interview again, and stores what it shows.
record InterviewerTools(Session<DesignEvent, DesignSession> session) {
    private static final String PEAK = "peak";
    private static final String OVER = "The interview is over.";
    private static final int QUESTIONS_MAX = 3;

    /// The simulator's long description is left out until there's a drawing.
    List<Tool> all() {
        var hint = new Tool(
                "hint",
                "Shows them the next prepared hint, which counts against them. Input: clarify, estimate, design or a"
                        + " deep dive's id.",
                this::hint);
        DesignSession now = session.state();
        if (!now.isSimulated() || !now.design().hasDrawn()) {
            return List.of(hint);
        }
        String usage = "Runs their drawing, and shows them the result. Input: a JSON object with \"run\": " + runs(now)
                + ". Add what they said that the drawing lacks: " + RelayedNotes.format(now);
        return List.of(hint, new Tool("simulate", usage, this::simulate));
    }

    private static Stream<DeepDiveQuestion> faults(DesignSession now) {
        return now.interview().deepDives(now.level()).stream()
                .filter(dive -> dive.event().isPresent());
    }

    private static String runs(DesignSession now) {
        return Stream.concat(Stream.of(PEAK), faults(now).map(DeepDiveQuestion::id))
                .collect(Collectors.joining(" or "));
    }

    private String hint(String subject) {
        Optional<Reply> hint = DesignTrials.hints(session.reloaded().state()).next(subject.strip());
        if (hint.isEmpty()) {
            return "There's no other prepared hint for this.";
        }
        var after = DesignConversation.append(session, _ -> List.of(DesignEvent.Talk.unprompted(hint.get())));
        return after.state().isOver()
                ? OVER
                : "They now see this hint, so don't repeat it: " + hint.get().words();
    }

    private String simulate(String text) {
        Optional<JsonNode> input = JsonReplies.objectWith(text, "run");
        String name = input.map(it -> it.path("run").asText()).orElse(text).strip();
        DesignSession before = session.reloaded().state();
        Optional<DeepDiveQuestion> fault =
                faults(before).filter(dive -> dive.id().equals(name)).findFirst();
        if (fault.isEmpty() && !name.equals(PEAK)) {
            return "Nothing ran. The input must be a JSON object whose \"run\" is " + runs(before) + ".";
        }
        var notes = new RelayedNotes(before, input.orElse(MissingNode.getInstance()));
        DesignSession now =
                DesignConversation.append(session, _ -> notes.events()).state();
        if (now.isOver()) {
            return OVER;
        }
        List<String> mistakes = new ArrayList<>();
        Optional<CandidateDesign> design = now.design().drawn((_, clause) -> mistakes.add(clause));
        String result = design.map(it -> run(now, it, fault))
                .orElseGet(() -> "The drawing can't run"
                        + mistakes.stream().findFirst().map(it -> ": " + it).orElse("") + ".");
        return result + section("Left out:", notes.dropped().stream());
    }

    private String run(DesignSession now, CandidateDesign design, Optional<DeepDiveQuestion> fault) {
        SimulationOutcome outcome = DesignTrials.simulate(now, design, fault);
        DesignEvent.Simulate run = now.results().describe(fault, outcome, design.question(fault));
        DesignSession after = DesignConversation.append(
                        session, latest -> latest.state().drawing().equals(now.drawing()) ? List.of(run) : List.of())
                .state();
        if (!after.shownRun().map(DesignEvent.Simulate::words).equals(Optional.of(run.words()))) {
            return after.isOver() ? OVER : "They changed the drawing during the run, so it has no result.";
        }
        Stream<String> routes =
                after.design().understood().stream().map(it -> new RouteWording(it, after.scale()).all());
        Stream<String> open =
                after.review().openQuestions().stream().limit(QUESTIONS_MAX).map(OpenQuestion::ask);
        return "They now see this, with a chart: " + run.report()
                + section("How the simulator read it:", routes)
                + section("Still open, if it matters:", open);
    }

    private static String section(String heading, Stream<String> sentences) {
        String text = sentences.collect(Collectors.joining(" "));
        return text.isEmpty() ? "" : "\n" + heading + " " + text;
    }
}
