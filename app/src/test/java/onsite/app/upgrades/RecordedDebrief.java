package onsite.app.upgrades;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.exercise.text.HumanFormat;
import org.assertj.core.api.SoftAssertions;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/// Reads a debrief's advice and points, the way `src/test/recorded/recorder/debriefs.py` did for the records.
///
/// If pages get other markup, change this class, and never the records.
final class RecordedDebrief {
    private static final Set<String> LINES = Set.of("h1", "h2", "h3", "p", "pre", "blockquote", "dt", "dd", "summary");
    private static final String WITHHELD = "(withheld until the follow-up questions)";

    private static final Pattern VOTE = Pattern.compile(
            "(?:(\\d+ of 20|\\d+%)[:,] )?((?:Strong yes|Strong no|Yes|No)(?:, for [\\w -]+)?|Not enough to tell|[Nn]ot graded yet|Practice)\\.?");
    private static final Pattern STANDING = Pattern.compile("(?:That's|.* counts as) a (.*)\\.");
    private static final Pattern ROW =
            Pattern.compile("(?!You |Question \\d )[^.]+ (\\d+ of \\d+|\\d+%|\\d+:\\d\\d) \\S.*");

    /// Sentences of a headline that summed up the grade of the words, or the step that the reading waited for.
    private static final Pattern ABOUT_THE_READING = Pattern.compile(
            "What you said holds up|Your interviewer voted yes|You didn't answer every follow-up question"
                    + "|Not graded yet|Your answers? (raised a red flag|fell short)|Your (latest )?answers still need feedback|No grade"
                    + "|One of your answers tries to dictate its grade|The interviewer has more questions"
                    + "|Confirm that these were your words");

    /// Lines around the advice: its folds, who read it, and what the page said while it had none.
    private static final Pattern AROUND_THE_ADVICE =
            Pattern.compile("Get feedback |Read by |.* helped with this advice\\.|Nobody has checked what you said"
                    + "|Nothing in this round needs fixing|There isn't enough here to give you advice on"
                    + "|What you covered, and what a strong yes needs|Your answers to the follow-up questions"
                    + "|This tries to dictate your grade|" + Pattern.quote(WITHHELD));

    /// The last release quoted these under an earlier hint by mistake. The transcript has them at their own time.
    private static final Pattern MISPLACED = Pattern.compile("Interviewer That passes\\. Let's move on to ");

    private RecordedDebrief() {}

    /// Any other debrief still has the markup that it was recorded with.
    static boolean isOfRound(Document page) {
        return page.selectFirst("#result.grade-line") != null;
    }

    static boolean isVote(String line) {
        return VOTE.matcher(line).matches();
    }

    /// Every recorded line must be there, word for word. Only its punctuation and its speaker's name may differ.
    static void checkAdvice(SoftAssertions softly, String what, String html, List<String> recorded) {
        Document page = Jsoup.parse(html);
        if (!isOfRound(page) && page.getElementById("debrief-text") == null) {
            softly.assertThat(advice(html))
                    .as(what)
                    .containsExactlyElementsOf(recorded.stream()
                            .filter(line -> !line.startsWith("Get feedback "))
                            .toList());
            return;
        }
        String shown = bare(RecordedTranscript.words(List.copyOf(page.select("#debrief-text, #then-and-now"))));
        softly.assertThat(recorded.stream()
                        .filter(line -> !AROUND_THE_ADVICE.matcher(line).lookingAt())
                        .filter(line -> !MISPLACED.matcher(line).lookingAt())
                        .filter(line -> !shown.contains(bare(line))))
                .as(what)
                .isEmpty();
    }

    /// The vote and the total must be the same, the rows in the same order, and every other sentence on the page.
    static void checkPoints(SoftAssertions softly, String what, String html, List<String> recorded, int format) {
        Document page = Jsoup.parse(html);
        if (!isOfRound(page)) {
            softly.assertThat(points(html)).as(what).containsExactlyElementsOf(recorded);
            return;
        }
        String shown = bare(RecordedTranscript.words(List.copyOf(page.select("#result, #facts, #debrief-text"))));
        List<String> rows = new ArrayList<>();
        for (String line : recorded) {
            if (isVote(line)) {
                // Before format 227, most rounds had no reader. Now the page says so, beside the same vote.
                String vote = line.replaceFirst("\\.$", "");
                softly.assertThat(vote(page, line))
                        .as(what)
                        .isIn(vote, format < 227 ? vote + ", for the code alone" : vote);
            } else if (ROW.matcher(line).matches()) {
                rows.add(line.replace(" No points 0 of", " 0 of"));
            } else {
                softly.assertThat(Stream.of(
                                        line.replace(" No points 0 of", " 0 of").split("\\.( |$)"))
                                .filter(sentence ->
                                        !ABOUT_THE_READING.matcher(sentence).matches())
                                .filter(sentence -> !shown.contains(bare(sentence))))
                        .as(what)
                        .isEmpty();
            }
        }
        if (!rows.isEmpty()) {
            softly.assertThat(page.select("#facts dl > div").stream()
                            .map(row -> words(row).replaceFirst("^Question \\d: ", "")))
                    .as(what)
                    .containsSubsequence(rows);
        }
    }

    /// A round's vote, with its total if the recorded one has that, such as `8 of 20: No, for the code alone`.
    static String vote(Document page, String recorded) {
        String vote = vote(page);
        if (recorded.matches("\\d+%.*")) {
            return page.select("#outcome").text().replaceFirst("You scored (\\d+%).*", "$1") + ": " + vote;
        }
        if (!recorded.matches("\\d+ of 20.*")) {
            return vote;
        }
        String total = page.select("#facts dt:matches(^Points$) + dd").text();
        return total + (vote.equals("Not graded yet") ? ", not graded yet" : ": " + vote);
    }

    private static String vote(Document page) {
        String standing = page.select("#standing").text();
        Matcher counted = STANDING.matcher(standing);
        if (counted.matches()) {
            return HumanFormat.capitalize(counted.group(1));
        }
        return switch (standing) {
            case "" -> page.select("#outcome").text().replaceFirst("\\.$", "");
            case "This round gets no grade." -> "Not enough to tell";
            case "Your first result stays as it was." -> "Practice";
            case "It has no grade until somebody reads it.", "Even perfect answers couldn't make this a yes." ->
                "Not graded yet";
            default -> standing;
        };
    }

    private static String bare(String text) {
        return (" " + text + " ").replaceAll("\\bYou\\b|\\W+", " ").replaceAll(" +", " ");
    }

    /// Returns what to work on, line by line.
    private static List<String> advice(String html) {
        Document page = Jsoup.parse(html);
        return withId(page, "advice").or(() -> withId(page, "weakest")).stream()
                .flatMap(RecordedDebrief::lines)
                .toList();
    }

    /// Returns the result, the reason for it, and each row of the score table.
    private static List<String> points(String html) {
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

    /// Leaves out forms.
    private static Stream<String> lines(Element element) {

        if (element.nameIs("form")) {
            return Stream.empty();
        }

        return LINES.contains(element.normalName())
                ? Stream.of(words(element)).filter(line -> !line.isEmpty())
                : element.children().stream().flatMap(RecordedDebrief::lines);
    }

    private static String words(Element element) {
        return RecordedTranscript.words(List.of(element));
    }
}
