package onsite.migrations.designs;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import onsite.exercise.interview.Level;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.interviewer.Topic;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.HiddenRequirement;
import onsite.systemdesign.estimates.Estimate;
import onsite.systemdesign.estimates.EstimateGrader.Grade;
import onsite.systemdesign.estimates.Quantity;
import onsite.systemdesign.estimates.RequiredEstimates;

/// Up to format 227, the interviewer sent a candidate back to their estimates before they could draw.
final class EstimateGate {

    private static final int DOUBTS_MAX = 2;

    private final DesignInterview interview;
    private final Level level;
    private final Consumer<Reply> interviewer;
    private final Set<HiddenRequirement> told = new HashSet<>();
    private int loadDoubts;
    private int otherDoubts;

    EstimateGate(DesignInterview interview, Level level, Consumer<Reply> interviewer) {
        this.interview = interview;
        this.level = level;
        this.interviewer = interviewer;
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
            interviewer.accept(doubt.after("Before you draw:"));
        } else {
            List<HiddenRequirement> facts = interview.facts(level).stream()
                    .filter(fact -> isLoad ? leadsToLoad(fact) : leadsToOthers(fact))
                    .toList();
            told.addAll(facts);
            String stakes = "Try once more: without this calculation, your design won't count.";
            String words = (doubt.words() + " " + HiddenRequirement.answers(facts)).strip() + " " + stakes;
            interviewer.accept(Reply.about(doubt.move(), doubt.topic(), words));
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
}
