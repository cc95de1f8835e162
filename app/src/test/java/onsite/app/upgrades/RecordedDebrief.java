package onsite.app.upgrades;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/// Reads a debrief's advice and points, the way `src/test/recorded/recorder/debriefs.py` did for the records.
///
/// If pages get other markup, change this class, and never the records.
final class RecordedDebrief {
    private static final Set<String> LINES = Set.of("h1", "h2", "h3", "p", "pre", "blockquote", "dt", "dd", "summary");
    private static final String WITHHELD = "(withheld until the follow-up questions)";

    private RecordedDebrief() {}

    /// Returns what to work on, a model's tightened story, and the feedback on each answer, line by line.
    static List<String> advice(String html) {
        Document page = Jsoup.parse(html);
        return Stream.concat(
                        withId(page, "advice").or(() -> withId(page, "weakest")).stream(),
                        page.select(".rewrite, .findings").stream())
                .flatMap(RecordedDebrief::lines)
                .toList();
    }

    /// Returns the result, the reason for it, and each row of the score table.
    static List<String> points(String html) {
        Document page = Jsoup.parse(html);
        return Stream.concat(
                        Stream.of("verdict", "outcome", "score", "why").flatMap(id -> withId(page, id).stream()),
                        page.select(".scores > *").stream())
                .map(RecordedDebrief::words)
                .toList();
    }

    private static Optional<Element> withId(Document page, String id) {
        return Optional.ofNullable(page.getElementById(id));
    }

    /// Leaves out forms, and the invitation to ask a model.
    private static Stream<String> lines(Element element) {
        if (element.id().equals("withheld")) {
            return Stream.of(WITHHELD);
        }
        if (element.nameIs("form") || element.id().equals("coaching")) {
            return Stream.empty();
        }
        if (element.hasClass("points")) {
            return element.children().stream().map(RecordedDebrief::words);
        }
        return LINES.contains(element.normalName())
                ? Stream.of(words(element)).filter(line -> !line.isEmpty())
                : element.children().stream().flatMap(RecordedDebrief::lines);
    }

    private static String words(Element element) {
        return RecordedTranscript.words(List.of(element));
    }
}
