package onsite.app.upgrades;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jsoup.Jsoup;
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

    private RecordedTranscript() {}

    /// Returns `speaker: words` for each message, in order.
    static List<String> of(String html) {
        List<String> messages = new ArrayList<>();
        collect(Jsoup.parse(html), false, messages);
        return messages;
    }

    private static void collect(Element element, boolean inLog, List<String> messages) {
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
