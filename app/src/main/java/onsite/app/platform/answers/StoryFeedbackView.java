package onsite.app.platform.answers;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import onsite.app.platform.html.HighlightedDiff;
import onsite.career.story.Story;
import onsite.career.story.StoryFeedback;
import onsite.career.story.StorySection;
import onsite.career.story.TextSpan;
import onsite.exercise.text.HumanFormat;

/// The view model of a behavioral story, with feedback.
///
/// @param remarks about the whole story
/// @param toFix such as `2 things to fix`; empty if there's nothing
/// @param aloud such as `Takes about 55 seconds. You have two minutes.`
public record StoryFeedbackView(
        String title, List<PartView> parts, String numbers, List<String> remarks, String toFix, String aloud) {

    /// @param share of the story, such as `17%`
    /// @param text in which each "we" that should be an "I" is marked
    public record PartView(String name, String share, HighlightedDiff text, List<String> remarks) {}

    public static StoryFeedbackView of(Story story) {
        StoryFeedback feedback = StoryFeedback.of(story);
        Stream<PartView> told = story.told().stream()
                .map(text -> new PartView("As you told it", "", HighlightedDiff.plain(text), List.of()));
        Stream<PartView> sections = Stream.of(StorySection.values())
                .filter(part -> story.told().isEmpty() || !story.part(part).isBlank())
                .map(part -> part(story, feedback, part));
        List<PartView> parts = Stream.concat(told, sections).toList();
        List<String> remarks = feedback.remarks().stream()
                .filter(remark -> remark.part().isEmpty())
                .map(StoryFeedback.Remark::text)
                .toList();
        String toFix = feedback.remarks().isEmpty()
                ? ""
                : HumanFormat.count(feedback.remarks().size(), "thing to fix", "things to fix");
        return new StoryFeedbackView(
                story.title(),
                parts,
                story.numbers(),
                remarks,
                toFix,
                feedback.aloud().isZero() ? "" : "Takes about " + about(feedback.aloud()) + ". You have two minutes.");
    }

    private static PartView part(Story story, StoryFeedback feedback, StorySection part) {
        return new PartView(
                part.label(),
                story.part(part).isBlank()
                        ? ""
                        : Objects.requireNonNull(feedback.shares().get(part)) + "%",
                part == StorySection.ACTION
                        ? marked(story.part(part), feedback.we())
                        : HighlightedDiff.plain(story.part(part)),
                remarks(feedback, part));
    }

    public static List<String> remarks(StoryFeedback feedback, StorySection part) {
        return feedback.remarks().stream()
                .filter(remark -> remark.part().filter(part::equals).isPresent())
                .map(StoryFeedback.Remark::text)
                .toList();
    }

    private static HighlightedDiff marked(String text, List<TextSpan> spans) {
        List<HighlightedDiff.Piece> pieces = new ArrayList<>();
        int end = 0;
        for (TextSpan span : spans) {
            pieces.add(new HighlightedDiff.Piece(text.substring(end, span.start()), false));
            pieces.add(new HighlightedDiff.Piece(text.substring(span.start(), span.end()), true));
            end = span.end();
        }
        pieces.add(new HighlightedDiff.Piece(text.substring(end), false));
        return new HighlightedDiff(pieces);
    }

    /// Rounded to five seconds, because nobody talks at the same pace twice.
    public static String about(Duration aloud) {
        long seconds = Math.max(5, Math.round(aloud.toSeconds() / 5.0) * 5);
        String rest = seconds % 60 == 0 ? "" : " " + seconds % 60 + " seconds";
        return seconds < 60 ? seconds + " seconds" : HumanFormat.count(seconds / 60, "minute") + rest;
    }
}
