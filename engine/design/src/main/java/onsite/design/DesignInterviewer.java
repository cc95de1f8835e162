package onsite.design;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import onsite.design.DesignSession.DiveRun;
import onsite.design.DesignSession.Line;
import onsite.design.EstimateGrader.Grade;
import onsite.exercise.interview.Level;

/// Generates the interviewer's lines. The interviewer never praises free text, and never raises an objection twice.
final class DesignInterviewer {
    static final String WRAP_UP = "Let's wrap up. What breaks first if we keep growing, and what did you give up?";

    private static final String TOO_SMALL =
            "Nothing has broken yet, and your design already falls behind. {load} requests a second"
                    + " arrive at peak, but your design handles only {capacity}. {bottleneck} is"
                    + " the bottleneck. What would you change?";

    private static final String AGAIN = "I didn't follow that. Can you say it in a full sentence?";
    private static final String DRAW = "Now draw it. What does a request pass through?";
    private static final String NOTED = "Noted. Go on.";

    private static final int DOUBTS_MAX = 2;

    private final DesignInterview interview;
    private final Level level;
    private final ScaleParameters scale;
    private final List<Line> lines = new ArrayList<>();
    private final Set<String> objections = new HashSet<>();
    private final Set<HiddenRequirement> told = new HashSet<>();
    private final Set<String> compared = new HashSet<>();
    private int loadDoubts;
    private int otherDoubts;

    DesignInterviewer(DesignInterview interview, Level level, ScaleParameters scale) {
        this.interview = interview;
        this.level = level;
        this.scale = scale;
    }

    List<Line> lines() {
        return List.copyOf(lines);
    }

    /// Whether the interviewer volunteered this fact.
    boolean told(HiddenRequirement fact) {
        return told.contains(fact);
    }

    void say(String text, Instant at) {
        lines.add(new Line(false, scale.fill(text), at, List.of()));
    }

    private List<HiddenRequirement> facts(Predicate<HiddenRequirement> which) {
        return interview.facts(level).stream().filter(which).toList();
    }

    private static String answers(List<HiddenRequirement> facts) {
        return facts.stream().map(HiddenRequirement::answer).collect(Collectors.joining(" "));
    }

    /// Asks the candidate to rephrase, without answering or suggesting a question, so gibberish earns nothing.
    void hearGibberish(String text, Instant at) {
        lines.add(new Line(true, text, at, List.of()));
        say(AGAIN, at);
    }

    /// @param strong the model answer
    void hearAnswer(String text, FreeTextAnswerTracker.Heard heard, String strong, Instant at) {
        lines.add(new Line(true, text, at, List.of()));
        say(
                switch (heard) {
                    case ANSWER -> compared.add(strong) ? "Compare that with a strong answer: " + strong : NOTED;
                    case GIBBERISH -> AGAIN;
                    case GIBBERISH_AGAIN -> "I still can't follow you. Let's move on.";
                },
                at);
    }

    void hearChoice(WalkthroughQuiz.Answer answer, Instant at) {
        lines.add(new Line(true, answer.text(), at, List.of()));
        String ours = "A strong answer: " + answer.question().right() + ".";
        say(
                answer.isRight()
                        ? "Okay."
                        : answer.question()
                                        .reply(answer.text())
                                        .map(it -> it + " ")
                                        .orElse("")
                                + ours,
                at);
    }

    void hear(DesignEvent.Say message, Instant at) {
        lines.add(new Line(true, message.text(), at, List.of()));
        List<HiddenRequirement> facts = facts(fact -> message.facts().contains(fact.id()));
        List<String> choices = facts(fact -> message.maybe().contains(fact.id())).stream()
                .map(fact -> fact.asks().getFirst())
                .toList();
        if (!facts.isEmpty()) {
            say(answers(facts), at);
        } else if (!message.reply().isEmpty()) {
            say(objections.add(message.reply()) ? message.reply() : NOTED, at);
        } else if (!choices.isEmpty()) {
            String text = choices.size() == 1 ? "Do you mean this?" : "Which do you mean?";
            lines.add(new Line(false, text, at, choices));
        } else {
            say(
                    message.text().contains("?")
                            ? "I don't have an answer for that. Ask it another way, or tell me what you're assuming."
                            : NOTED,
                    at);
        }
    }

    void begin(DesignPhase step, Set<String> asked, Instant at) {
        switch (step) {
            case CLARIFY, DEEP_DIVE -> {}
            case ESTIMATE -> {
                List<HiddenRequirement> missing = facts(fact -> fact.essential() && !asked.contains(fact.id()));
                if (!missing.isEmpty()) {
                    say("You'll need a few numbers. " + answers(missing), at);
                }
                say("How many requests do we have to handle at peak?", at);
            }
            case DESIGN -> say(objections.add(DRAW) ? DRAW : "Okay. Back to your drawing.", at);
            case WRAP_UP -> say(WRAP_UP, at);
        }
    }

    /// Points out common estimation mistakes. Guesses get no feedback, or repeated guessing would find the answer.
    void noticeSlips(List<Grade> grades, Supplier<RequiredEstimates> work, Instant at) {
        for (Grade grade : grades) {
            grade.slip()
                    .filter(slip -> !work.get().isGuess(grade) && objections.add(slip.formula()))
                    .ifPresent(slip -> say(slip.say(), at));
        }
    }

    /// Challenges the load estimate, then the other estimates. The second challenge repeats the relevant facts.
    /// After that, the candidate may draw anyway.
    ///
    /// @return whether the candidate has to go back to the estimates
    boolean doubts(RequiredEstimates work, Instant at) {
        if (work.isDone()) {
            return false;
        }
        boolean isLoad = !work.hasLoad();
        int times = isLoad ? ++loadDoubts : ++otherDoubts;
        if (times > DOUBTS_MAX) {
            return false;
        }
        String doubt = isLoad ? doubt(work.load(), work) : otherDoubt(work);
        if (times < DOUBTS_MAX) {
            say("Before you draw: " + doubt, at);
        } else {
            List<HiddenRequirement> facts = facts(fact -> isLoad ? leadsToLoad(fact) : leadsToOthers(fact));
            told.addAll(facts);
            String stakes = "Try once more: without this calculation, your design won't count.";
            say((doubt + " " + answers(facts)).strip() + " " + stakes, at);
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

    private static String otherDoubt(RequiredEstimates work) {
        return work.others().stream()
                .filter(grade -> grade.written().isPresent())
                .findFirst()
                .map(grade -> doubt(grade, work))
                .orElse(work.others().stream()
                        .map(grade -> "“" + grade.estimate().label() + "”")
                        .collect(Collectors.joining(" or ", "I also need ", ".")));
    }

    /// Words the challenge. Every guess gets the same one, close or not.
    private static String doubt(Grade grade, RequiredEstimates work) {
        if (grade.written().isEmpty()) {
            return "I don't have your number for “%s” yet."
                    .formatted(grade.estimate().label());
        }
        Quantity written = grade.written().get();
        if (!written.hasSameDimension(grade.right())) {
            return "%s has the wrong unit for “%s.”"
                    .formatted(written, grade.estimate().label());
        }
        return work.isGuess(grade)
                ? "How did you get %s? Write out the calculation, starting from my numbers.".formatted(written)
                : "%s looks far too %s to me. Take another look."
                        .formatted(
                                written, written.inBaseUnits() < grade.right().inBaseUnits() ? "low" : "high");
    }

    /// Explains why a design wouldn't count, before any fault is injected.
    ///
    /// @return whether the candidate has to go back to the drawing
    boolean objects(DiveRun peak, double budget, Instant at) {
        SimulationOutcome outcome = peak.outcome();
        String objection = !peak.unmet().isEmpty()
                ? "Something is missing. " + peak.unmet()
                : outcome.capacity() < outcome.load()
                        ? scale.fill(TOO_SMALL, MetricFormat.words(outcome))
                        : outcome.overloaded()
                                ? "Nothing has broken yet, and %s of requests already fail. What would you change?"
                                        .formatted(MetricFormat.share(outcome.errors()))
                                : outcome.cost() > 2 * budget
                                        ? "That costs %s a month, and we have %s. What can you do without?"
                                                .formatted(
                                                        MetricFormat.dollars(outcome.cost()),
                                                        MetricFormat.dollars(budget))
                                        : "";
        boolean isNew = !objection.isEmpty() && objections.add(objection);
        if (isNew) {
            say(objection, at);
        }
        return isNew;
    }

    void comment(DeepDiveQuestion dive, DiveRun run, boolean failed) {
        String text = dive.isGrowth()
                ? "The bottleneck is {bottleneck}, at {capacity} requests a second."
                : !run.unmet().isEmpty()
                        ? "That run doesn't count, because something is missing. " + run.unmet()
                        : failed ? dive.missed().orElse("It didn't hold. What would you change?") : "It held.";
        String result = MetricFormat.sentence(MetricFormat.clause(run.outcome(), interview.objectives(), scale));
        say(scale.fill(text.replace("{result}", result), MetricFormat.words(run.outcome())), run.at());
    }
}
