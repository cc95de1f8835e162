package onsite.systemdesign;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import onsite.exercise.interview.Level;
import onsite.interviewer.Line;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.interviewer.Topic;
import onsite.systemdesign.DesignSession.DiveRun;
import onsite.systemdesign.EstimateGrader.Grade;

/// Generates the interviewer's lines. The interviewer never judges free text, and never raises an objection twice.
final class DesignInterviewer {
    static final String WRAP_UP = "Let's wrap up. What breaks first if we keep growing, and what did you give up?";

    static final String BOTTLENECK = "The bottleneck is {bottleneck}, at {capacity} requests a second.";

    private static final String TOO_SMALL =
            "Nothing has broken yet, and your design already falls behind. {load} requests a second"
                    + " arrive at peak, but your design handles only {capacity}. {bottleneck} is"
                    + " the bottleneck. What would you change?";

    private static final String WRITE_DOWN = " Then write down your API, and your tables with their keys.";
    private static final String DRAW = "Now draw it. What does a request pass through?";

    private static final int DOUBTS_MAX = 2;

    private final DesignInterview interview;
    private final Level level;
    private final ScaleParameters scale;
    private final DesignProgress progress;
    private final DesignTranscript transcript;
    private final Set<String> objections = new HashSet<>();
    private final Set<HiddenRequirement> told = new HashSet<>();
    private int loadDoubts;
    private int otherDoubts;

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

    /// Whether the interviewer volunteered this fact.
    boolean told(HiddenRequirement fact) {
        return told.contains(fact);
    }

    void say(String text) {
        say(Reply.of(Move.SPEAK, text));
    }

    private void say(Reply reply) {
        transcript.say(Reply.about(reply.move(), reply.topic(), scale.fill(reply.words())));
    }

    private List<HiddenRequirement> facts(Predicate<HiddenRequirement> which) {
        return interview.facts(level).stream().filter(which).toList();
    }

    private static String answers(List<HiddenRequirement> facts) {
        return facts.stream().map(HiddenRequirement::answer).collect(Collectors.joining(" "));
    }

    void hearChoice(WalkthroughQuiz.Answer answer) {
        transcript.add(Line.candidate(answer.text()));
        String ours = "A strong answer: " + answer.question().right() + ".";
        say(
                answer.isRight()
                        ? "Okay."
                        : answer.question()
                                        .reply(answer.text())
                                        .map(it -> it + " ")
                                        .orElse("")
                                + ours);
    }

    void begin(DesignPhase step, Set<String> asked) {
        switch (step) {
            case CLARIFY, DEEP_DIVE, WRAP_UP -> {}
            case ESTIMATE -> {
                List<HiddenRequirement> missing = facts(fact -> fact.essential() && !asked.contains(fact.id()));
                if (!missing.isEmpty()) {
                    say("You'll need a few numbers. " + answers(missing));
                }
                if (!progress.rules.takesNotes() || !hasLoadEstimate()) {
                    say("How many requests do we have to handle at peak?");
                } else {
                    say("I have your number for the load. What else would you size?");
                }
            }
            case DESIGN -> say(objections.add(DRAW) ? DRAW + askForNotes() : "Okay. Back to your drawing.");
        }
    }

    private String askForNotes() {
        if (!progress.needsReader) {
            return "";
        }
        return progress.rules.takesNotes()
                ? " I'd also like to hear your API, and your tables with their keys."
                : WRITE_DOWN;
    }

    private boolean hasLoadEstimate() {
        return interview.estimates().stream()
                .filter(Estimate::load)
                .anyMatch(
                        each -> !progress.estimates.getOrDefault(each.id(), "").isBlank()
                                || progress.observations.estimate(each.id()).isPresent());
    }

    /// Points out common estimation mistakes. Guesses get no feedback, or repeated guessing would find the answer.
    void noticeSlips(List<Grade> grades, Supplier<RequiredEstimates> work) {
        for (Grade grade : grades) {
            grade.slip()
                    .filter(slip -> !work.get().isGuess(grade) && objections.add(slip.formula()))
                    .ifPresent(slip -> say(slip.say()));
        }
    }

    /// Challenges the load estimate, then the other estimates. The second challenge repeats the relevant facts.
    /// After that, the candidate may draw anyway.
    ///
    /// @return whether the candidate has to go back to the estimates
    boolean doubts(RequiredEstimates work) {
        if (work.isDone()) {
            return false;
        }
        boolean isLoad = !work.hasLoad();
        int times = isLoad ? ++loadDoubts : ++otherDoubts;
        if (times > DOUBTS_MAX) {
            return false;
        }
        Reply doubt = isLoad ? doubt(work.load(), work) : otherDoubt(work);
        if (times < DOUBTS_MAX) {
            say(doubt.after("Before you draw:"));
        } else {
            List<HiddenRequirement> facts = facts(fact -> isLoad ? leadsToLoad(fact) : leadsToOthers(fact));
            told.addAll(facts);
            String stakes = "Try once more: without this calculation, your design won't count.";
            String words = (doubt.words() + " " + answers(facts)).strip() + " " + stakes;
            say(Reply.about(doubt.move(), doubt.topic(), words));
        }
        return true;
    }

    private static boolean leadsToLoad(HiddenRequirement fact) {
        return fact.essential()
                || fact.shows().flatMap(HiddenRequirement.Consequence::slip).isPresent();
    }

    private boolean leadsToOthers(HiddenRequirement fact) {
        return fact.shows()
                .flatMap(HiddenRequirement.Consequence::estimate)
                .filter(interview.counted()::contains)
                .isPresent();
    }

    private static Reply otherDoubt(RequiredEstimates work) {
        List<Estimate> others = work.others().stream().map(Grade::estimate).toList();
        String labels = others.stream().map(each -> "“" + each.label() + "”").collect(Collectors.joining(" or "));
        return work.others().stream()
                .filter(grade -> grade.written().isPresent())
                .findFirst()
                .map(grade -> doubt(grade, work))
                .orElse(asking(others.size() == 1 ? others : List.of(), "I also need " + labels + "."));
    }

    private static Reply asking(List<Estimate> wanted, String words) {
        return Reply.about(
                Move.SPEAK, new Topic.Estimate(wanted.stream().map(Estimate::id).toList(), "", false), words);
    }

    /// Words the challenge. Every guess gets the same one, close or not.
    private static Reply doubt(Grade grade, RequiredEstimates work) {
        Estimate estimate = grade.estimate();
        if (grade.written().isEmpty()) {
            return asking(List.of(estimate), "I don't have your number for “%s” yet.".formatted(estimate.label()));
        }
        Quantity written = grade.written().get();
        if (!written.hasSameDimension(grade.right())) {
            return asking(List.of(), "%s has the wrong unit for “%s.”".formatted(written, estimate.label()));
        }
        String direction = written.inBaseUnits() < grade.right().inBaseUnits() ? "low" : "high";
        String words = work.isGuess(grade)
                ? "How did you get %s? Write out the calculation, starting from my numbers.".formatted(written)
                : "%s looks far too %s to me. Take another look.".formatted(written, direction);
        return Reply.of(Move.SPEAK, words);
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
    String objectionTo(DiveRun peak, double budget) {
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
            boolean isHint = progress.rules.chargesForHelp();
            text = isHint ? "{result} What went wrong, and what would you change?" : missed(dive, run);
            explain = isHint ? "" : " Tell me what went wrong, and why your fix works.";
        } else {
            text = "It held.";
            explain = " Tell me what could have gone wrong, and what in your design prevents it.";
        }
        String result = MetricFormat.sentence(MetricFormat.clause(run.outcome(), interview.objectives(dive), scale));
        String said = text.replace("{result}", result) + (unexplained ? explain : "");
        say(scale.fill(said, MetricFormat.words(run.outcome())));
    }

    /// A deep dive's own follow-up wouldn't fit a design that failed for another reason.
    static String missed(DeepDiveQuestion dive, DiveRun run) {
        return repeatsCalls(dive, run)
                ? "{result} What makes it safe to repeat a call?"
                : dive.missed().orElse("It didn't hold. What would you change?");
    }

    static boolean repeatsCalls(DeepDiveQuestion dive, DiveRun run) {
        return run.outcome().twice() > 0 && !dive.predicts(DeepDiveQuestion.Measure.TWICE);
    }
}
