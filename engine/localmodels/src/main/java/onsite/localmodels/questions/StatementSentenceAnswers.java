package onsite.localmodels.questions;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.exercise.Example;
import onsite.exercise.InterviewerNotes.Question;

/// Turns the sentences of a problem statement into answers for questions that have no prepared one.
public final class StatementSentenceAnswers {
    /// The option number of the first sentence, above those of all prepared questions.
    private static final int FIRST = 2_000;

    private static final int FIRST_EXAMPLE = 3_000;
    private static final int PARAGRAPH_MAX = 320; // characters

    private static final Pattern NOT_PROSE = Pattern.compile("(?ms)^```.*?^```|^[#|][^\\n]*|!\\[[^]]*]\\([^)]*\\)");
    private static final Pattern BETWEEN_PARAGRAPHS = Pattern.compile("\\n\\s*\\n|(?:^|\\n) *(?:-|\\d+\\.) ");
    private static final Pattern BETWEEN_SENTENCES = Pattern.compile(BETWEEN_PARAGRAPHS + "|(?<=[.?!])\\s+(?=[A-Z`*])");

    private StatementSentenceAnswers() {}

    /// The `question` of each is the sentence itself. Its `answer` quotes it in Markdown, with the
    /// rest of its paragraph if that's short: the exception to a rule is often the next sentence.
    public static SortedMap<Integer, Question> of(String markdown) {
        var quotes = new TreeMap<Integer, Question>();
        for (String paragraph : BETWEEN_PARAGRAPHS.split(prose(markdown), -1)) {
            List<String> sentences = sentences(paragraph).stream()
                    .filter(each -> !each.endsWith(":"))
                    .toList();
            String whole = String.join(" ", sentences);
            for (String sentence : sentences) {
                String said = whole.length() <= PARAGRAPH_MAX ? whole : sentence;
                quotes.put(FIRST + quotes.size(), quote(sentence, "The statement says: “" + said + "”"));
            }
        }
        return quotes;
    }

    /// The examples that come with an explanation, which often settles a corner case.
    public static SortedMap<Integer, Question> of(List<Example> examples) {
        var quotes = new TreeMap<Integer, Question>();
        for (int i = 0; i < examples.size(); i++) {
            String explanation = examples.get(i).explanation().strip().replaceAll("\\s+", " ");
            if (!explanation.isEmpty()) {
                String answer = "Look at example " + (i + 1) + ": “" + explanation + "”";
                quotes.put(FIRST_EXAMPLE + i, quote(explanation, answer));
            }
        }
        return quotes;
    }

    private static Question quote(String words, String answer) {
        return new Question("“" + plain(words) + "”", answer, List.of());
    }

    public static boolean isQuote(int number) {
        return number >= FIRST;
    }

    static boolean isExample(int number) {
        return number >= FIRST_EXAMPLE;
    }

    private static String prose(String markdown) {
        return NOT_PROSE.matcher(markdown).replaceAll("");
    }

    static List<String> sentences(String markdown) {
        return Stream.of(BETWEEN_SENTENCES.split(prose(markdown)))
                .map(sentence -> sentence.replaceAll("\\s+", " ").strip().replaceFirst("^- ", ""))
                .filter(sentence -> !sentence.isEmpty())
                .toList();
    }

    /// Strips the markup for code, emphasis, links, and quotations.
    static String plain(String markdown) {
        return markdown.replaceAll("\\*{1,2}(\\w[^*`]*)\\*{1,2}|\\[([^]]+)]\\(/[^)]*\\)", "$1$2")
                .replaceAll("[`“”]", "");
    }
}
