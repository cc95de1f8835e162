package onsite.app.upgrades;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;

/// Reads the conversations on a page, the way `src/test/recorded/recorder/transcripts.py` did for the records.
///
/// A message is an element in a log that starts with its speaker's name in bold. If pages get other markup, change
/// this class, and never the records.
final class RecordedTranscript {
    private static final Set<String> INLINE =
            Set.of("a", "b", "code", "em", "i", "mark", "small", "span", "strong", "sub", "sup", "time");
    private static final Set<String> CONTROLS = Set.of("form", "button", "svg", "script");

    private static final Pattern HELP = Pattern.compile("\\d+:\\d\\d · ");
    private static final Pattern TRANSITION =
            Pattern.compile("Interviewer: (Next question|Here's my last question)\\. ");

    private RecordedTranscript() {}

    /// A room must show exactly the recorded messages. A debrief also numbers notes and results, lists the help last,
    /// and has the follow-up questions from after the round in its text.
    static void check(SoftAssertions softly, String what, String html, List<String> recorded) {
        Document page = Jsoup.parse(html);
        List<String> shown = of(html);
        if (!RecordedDebrief.isOfRound(page)) {
            softly.assertThat(shown).as(what).containsExactlyElementsOf(recorded);
            return;
        }
        softly.assertThat(shown.stream().filter(RecordedTranscript::isHelp))
                .as(what)
                .containsExactlyElementsOf(
                        recorded.stream().filter(RecordedTranscript::isHelp).toList());
        List<String> followUps = followUps(page);
        List<String> conversation = withoutUnreached(recorded.stream()
                .filter(message -> !isHelp(message))
                .dropWhile(followUps::remove)
                .toList());
        if (!conversation.isEmpty()) {
            softly.assertThat(shown).as(what).containsSubsequence(conversation);
        }
    }

    /// The page that asked the follow-up questions now leads to the debrief, which must have all of its messages.
    static void checkFollowUps(SoftAssertions softly, String what, String html, List<String> recorded) {
        softly.assertThat(Stream.concat(of(html).stream(), followUps(Jsoup.parse(html)).stream())
                        .map(RecordedTranscript::withoutLeadIn))
                .as(what)
                .containsAll(
                        recorded.stream().map(RecordedTranscript::withoutLeadIn).toList());
    }

    private static String withoutLeadIn(String message) {
        return message.replace("One more question: ", "");
    }

    private static boolean isHelp(String message) {
        return HELP.matcher(message).lookingAt();
    }

    private static List<String> followUps(Document page) {
        List<String> messages = new ArrayList<>();
        boolean isFollowUp = false;
        for (Element block : page.select("#debrief-text > *")) {
            if (block.nameIs("blockquote") && isFollowUp) {
                messages.add(words(List.of(block)));
            } else if (block.normalName().matches("h\\d")) {
                isFollowUp = block.text().startsWith("Follow-up questions");
            }
        }
        return messages;
    }

    /// Debriefs used to end with the openings of the questions that the candidate never got to.
    private static List<String> withoutUnreached(List<String> messages) {
        int end = messages.size();
        while (end >= 2 && TRANSITION.matcher(messages.get(end - 2)).lookingAt()) {
            end -= 2;
        }
        return messages.subList(0, end);
    }

    /// Returns `speaker: words` for each message, in order.
    static List<String> of(String html) {
        List<String> messages = new ArrayList<>();
        collect(Jsoup.parse(html), false, messages);
        return messages;
    }

    private static void collect(Element element, boolean inLog, List<String> messages) {
        if (element.hasClass("round-lines")) {
            element.select("> li:not(:has(> pre))").stream()
                    .map(line -> line.expectFirst("b").text() + ": " + words(List.of(line.child(1))))
                    .forEach(messages::add);
            return;
        }
        List<Node> content = element.childNodes().stream()
                .dropWhile(node -> node instanceof TextNode text && text.isBlank())
                .toList();
        if (inLog && !content.isEmpty() && content.getFirst().nodeName().equals("b")) {
            messages.add(words(content.subList(0, 1)) + ": " + words(content.subList(1, content.size())));
            return;
        }
        boolean isLog = element.hasClass("lines") || element.hasClass("dialogue");
        element.children().forEach(child -> collect(child, inLog || isLog, messages));
    }

    static String words(List<Node> nodes) {
        return rawText(nodes).replaceAll("(?U)\\s+", " ").strip();
    }

    private static String rawText(List<Node> nodes) {
        return nodes.stream().map(RecordedTranscript::rawText).collect(Collectors.joining());
    }

    private static String rawText(Node node) {
        if (node instanceof TextNode text) {
            return text.getWholeText();
        }
        boolean isSpoken =
                !CONTROLS.contains(node.nodeName()) && !node.attr("role").equals("note");
        String inside = isSpoken ? rawText(node.childNodes()) : "";
        return INLINE.contains(node.nodeName()) ? inside : " " + inside + " ";
    }
}
