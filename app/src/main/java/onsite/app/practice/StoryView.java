package onsite.app.practice;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import onsite.app.text.Words;
import onsite.app.web.Marked;
import onsite.career.story.Feedback;
import onsite.career.story.Part;
import onsite.career.story.Span;
import onsite.career.story.Story;

/// The view model of a behavioral story, with feedback.
///
/// @param remarks about the whole story
/// @param toFix such as `2 things to fix`; empty if there's nothing
/// @param aloud such as `Takes about 55 seconds. You have two minutes.`
public record StoryView(
        String title, List<PartView> parts, String numbers, List<String> remarks, String toFix, String aloud) {

    /// @param share of the story, such as `17%`
    /// @param text in which each "we" that should be an "I" is marked
    public record PartView(String name, String share, Marked text, List<String> remarks) {}

    public static StoryView of(Story story) {
        Feedback feedback = Feedback.of(story);
        return new StoryView(
                story.title(),
                Stream.of(Part.values())
                        .map(part -> part(story, feedback, part))
                        .toList(),
                story.numbers(),
                feedback.remarks().stream()
                        .filter(remark -> remark.part().isEmpty())
                        .map(Feedback.Remark::text)
                        .toList(),
                feedback.remarks().isEmpty()
                        ? ""
                        : Words.count(feedback.remarks().size(), "thing to fix", "things to fix"),
                feedback.aloud().isZero() ? "" : "Takes about " + about(feedback.aloud()) + ". You have two minutes.");
    }

    private static PartView part(Story story, Feedback feedback, Part part) {
        return new PartView(
                part.label(),
                story.part(part).isBlank()
                        ? ""
                        : Objects.requireNonNull(feedback.shares().get(part)) + "%",
                part == Part.ACTION ? marked(story.part(part), feedback.we()) : Marked.plain(story.part(part)),
                remarks(feedback, part));
    }

    public static List<String> remarks(Feedback feedback, Part part) {
        return feedback.remarks().stream()
                .filter(remark -> remark.part().filter(part::equals).isPresent())
                .map(Feedback.Remark::text)
                .toList();
    }

    private static Marked marked(String text, List<Span> spans) {
        List<Marked.Piece> pieces = new ArrayList<>();
        int end = 0;
        for (Span span : spans) {
            pieces.add(new Marked.Piece(text.substring(end, span.start()), false));
            pieces.add(new Marked.Piece(text.substring(span.start(), span.end()), true));
            end = span.end();
        }
        pieces.add(new Marked.Piece(text.substring(end), false));
        return new Marked(pieces);
    }

    /// Rounded to five seconds, because nobody talks at the same pace twice.
    private static String about(Duration aloud) {
        long seconds = Math.max(5, Math.round(aloud.toSeconds() / 5.0) * 5);
        String rest = seconds % 60 == 0 ? "" : " " + seconds % 60 + " seconds";
        return seconds < 60 ? seconds + " seconds" : Words.count((int) seconds / 60, "minute", "minutes") + rest;
    }
}
