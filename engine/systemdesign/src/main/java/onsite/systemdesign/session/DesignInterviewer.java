package onsite.systemdesign.session;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import onsite.exercise.interview.Level;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.HiddenRequirement;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.ScaleParameters;
import onsite.systemdesign.estimates.Estimate;
import onsite.systemdesign.estimates.EstimateGrader.Grade;
import onsite.systemdesign.estimates.RequiredEstimates;
import onsite.systemdesign.faults.SimulationOutcome;
import onsite.systemdesign.session.DesignSession.DiveRun;

/// Generates the prepared lines of a guided round. They never answer free text, and never raise an objection twice.
public final class DesignInterviewer {
    public static final String WRAP_UP =
            "Let's wrap up. What breaks first if we keep growing, and what did you give up?";

    static final String BOTTLENECK = "The bottleneck is {bottleneck}, at {capacity} requests a second.";

    private static final String TOO_SMALL =
            "Nothing has broken yet, and your design already falls behind. {load} requests a second"
                    + " arrive at peak, but your design handles only {capacity}. {bottleneck} is"
                    + " the bottleneck. What would you change?";

    private static final String DRAW = "Now draw it. What does a request pass through?";

    private final DesignInterview interview;
    private final Level level;
    private final ScaleParameters scale;
    private final DesignProgress progress;
    private final DesignTranscript transcript;
    private final Set<String> objections = new HashSet<>();

    DesignInterviewer(
            DesignInterview interview,
            Level level,
            ScaleParameters scale,
            DesignProgress progress,
            DesignTranscript transcript) {
        this.interview = interview;
        this.level = level;
        this.scale = scale;
        this.progress = progress;
        this.transcript = transcript;
    }

    void say(String text) {
        say(Reply.of(Move.SPEAK, text));
    }

    void say(Reply reply) {
        transcript.say(Reply.about(reply.move(), reply.topic(), scale.fill(reply.words())));
    }

    private List<HiddenRequirement> facts(Predicate<HiddenRequirement> which) {
        return interview.facts(level).stream().filter(which).toList();
    }

    void begin(DesignPhase step, Set<String> asked) {
        switch (step) {
            case CLARIFY, DEEP_DIVE, WRAP_UP -> {}
            case ESTIMATE -> {
                List<HiddenRequirement> missing = facts(fact -> fact.essential() && !asked.contains(fact.id()));
                if (!missing.isEmpty()) {
                    say("You'll need a few numbers. " + HiddenRequirement.answers(missing));
                }
                if (!hasLoadEstimate()) {
                    say("How many requests do we have to handle at peak?");
                } else {
                    say("I have your number for the load. What else would you size?");
                }
            }
            case DESIGN -> say(objections.add(DRAW) ? DRAW + askForNotes() : "Okay. Back to your drawing.");
        }
    }

    private String askForNotes() {
        return progress.needsReader ? " I'd also like to hear your API, and your tables with their keys." : "";
    }

    private boolean hasLoadEstimate() {
        return interview.estimates().stream()
                .filter(Estimate::load)
                .anyMatch(
                        each -> !progress.estimates.getOrDefault(each.id(), "").isBlank());
    }

    /// Points out common estimation mistakes. Guesses get no feedback, or repeated guessing would find the answer.
    void noticeSlips(List<Grade> grades, Supplier<RequiredEstimates> work) {
        for (Grade grade : grades) {
            grade.slip()
                    .filter(slip -> !work.get().isGuess(grade) && objections.add(slip.formula()))
                    .ifPresent(slip -> say(slip.say()));
        }
    }

    /// Explains why a design wouldn't count, before any fault is injected.
    ///
    /// @return whether the candidate has to go back to the drawing
    boolean objects(DiveRun peak, double budget) {
        String objection = objectionTo(peak, budget);
        boolean isNew = !objection.isEmpty() && objections.add(objection);
        if (isNew) {
            say(objection);
        }
        return isNew;
    }

    /// Empty if the run gives no reason to object.
    private String objectionTo(DiveRun peak, double budget) {
        SimulationOutcome outcome = peak.outcome();
        if (!peak.unmet().isEmpty()) {
            return "Something is missing. " + peak.unmet();
        }
        if (outcome.capacity() < outcome.load()) {
            return scale.fill(TOO_SMALL, MetricFormat.words(outcome));
        }
        if (outcome.overloaded()) {
            return "Nothing has broken yet, and %s of requests already fail. What would you change?"
                    .formatted(MetricFormat.share(outcome.errors()));
        }
        if (outcome.cost() > 2 * budget) {
            return "That costs %s a month, and we have %s. What can you do without?"
                    .formatted(MetricFormat.dollars(outcome.cost()), MetricFormat.dollars(budget));
        }
        return "";
    }

    /// @param unexplained whether to ask for an explanation in words
    void comment(DeepDiveQuestion dive, DiveRun run, boolean failed, boolean unexplained) {
        String text;
        String explain;
        if (dive.isGrowth()) {
            text = BOTTLENECK;
            explain = " Tell me why that part runs out first, and what you'd do about it.";
        } else if (!run.unmet().isEmpty()) {
            text = "That run doesn't count, because something is missing. " + run.unmet();
            explain = "";
        } else if (failed) {
            // Naming the fix would be a hint.
            text = progress.isRepair ? missed(dive, run) : "{result} What went wrong, and what would you change?";
            explain = "";
        } else {
            text = "It held.";
            explain = " Tell me what could have gone wrong, and what in your design prevents it.";
        }
        String result = MetricFormat.sentence(MetricFormat.clause(run.outcome(), interview.objectives(dive), scale));
        String said = text.replace("{result}", result) + (unexplained ? explain : "");
        say(scale.fill(said, MetricFormat.words(run.outcome())));
    }

    /// A deep dive's own follow-up wouldn't fit a design that failed for another reason.
    public static String missed(DeepDiveQuestion dive, DiveRun run) {
        return repeatsCalls(dive, run)
                ? "{result} What makes it safe to repeat a call?"
                : dive.missed().orElse("It didn't hold. What would you change?");
    }

    public static boolean repeatsCalls(DeepDiveQuestion dive, DiveRun run) {
        return run.outcome().twice() > 0 && !dive.predicts(DeepDiveQuestion.Measure.TWICE);
    }
}
