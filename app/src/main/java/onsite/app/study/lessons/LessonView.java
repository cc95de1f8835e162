package onsite.app.study.lessons;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import onsite.app.platform.html.Html;
import onsite.app.platform.registry.Lesson;
import onsite.app.platform.report.ReportBlock;
import onsite.exercise.Verdict;

/// The view model of a lesson's page.
///
/// @param language the id of the one whose code is shown first
/// @param finished whether they've passed its check, or marked the worked design as read
/// @param checkFirst whether the check is at the top, because they said that they know this
/// @param unfolded the sections that start at or before this line of the file are visible
/// @param ran the claim that they've just run
/// @param answers to the check, by question; empty until they've sent it
public record LessonView(
        Lesson lesson,
        List<LessonBlock> blocks,
        String language,
        boolean finished,
        List<Lesson> readFirst,
        boolean checkFirst,
        int unfolded,
        Optional<Ran> ran,
        Map<Integer, String> answers,
        Function<ReportBlock.Figure, Html> figures) {

    /// @param line of the claim
    /// @param predicted may be empty
    public record Ran(int line, String predicted, ClaimResult result) {
        /// A sentence if the prediction was right. It explains a red verdict, which is about the lesson's code.
        public Optional<String> praise() {
            if (predicted.isBlank() || !result.confirms(predicted)) {
                return Optional.empty();
            }
            boolean hasBug = result instanceof ClaimResult.Judged judged
                    && judged.report().verdict() == Verdict.WRONG_ANSWER;
            return Optional.of(hasBug ? "You're right: this code has a bug." : "You're right.");
        }
    }

    /// The blocks up to and including the next prediction.
    ///
    /// @param after the line of the previous prediction; 0 for the first section
    public record Section(int after, List<LessonBlock> blocks) {}

    public List<Section> sections() {
        List<Section> sections = new ArrayList<>(List.of(new Section(0, new ArrayList<>())));
        for (LessonBlock block : blocks) {
            sections.getLast().blocks().add(block);
            if (block instanceof LessonBlock.Claim claim && claim.ask().isPresent()) {
                sections.add(new Section(claim.line(), new ArrayList<>()));
            }
        }
        return sections;
    }

    public Optional<LessonBlock.Quiz> quiz() {
        return quiz(blocks);
    }

    static Optional<LessonBlock.Quiz> quiz(List<LessonBlock> blocks) {
        return blocks.stream()
                .filter(LessonBlock.Quiz.class::isInstance)
                .map(LessonBlock.Quiz.class::cast)
                .findFirst();
    }

    /// The check is all that somebody sees who knows this, unless they get it wrong.
    public boolean showsText() {
        return !checkFirst || !answers.isEmpty() && !finished;
    }

    public Optional<Ran> result(LessonBlock.Claim claim) {
        return ran.filter(it -> it.line() == claim.line());
    }

    /// The ids of the elements that a claim's run changes.
    public String parts(LessonBlock.Claim claim) {
        return "run-" + claim.line()
                + (claim.line() > unfolded && claim.ask().isPresent() ? " after-" + claim.line() : "");
    }

    public boolean isWorked() {
        return lesson.id().is(Lesson.WORKED);
    }

    /// The words below the title.
    public String status() {
        if (isWorked()) {
            return finished ? "You've read this worked design" : "A worked design";
        }
        return finished ? "You've finished this lesson" : "About 10 minutes";
    }
}
