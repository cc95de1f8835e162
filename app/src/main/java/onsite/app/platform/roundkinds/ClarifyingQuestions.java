package onsite.app.platform.roundkinds;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import onsite.exercise.InterviewerNotes.Question;
import onsite.exercise.Problem;
import onsite.localmodels.questions.KeywordMatcher;
import onsite.localmodels.questions.KeywordMatcher.Match;
import onsite.localmodels.questions.QuestionMatcher;
import onsite.localmodels.questions.StatementSentenceAnswers;

/// A problem's clarifying questions in a mock round, keyed by the number that its events store.
///
/// A round hides the constraints at the end of the statement. As in a real interview, the candidate has to ask for
/// them.
public final class ClarifyingQuestions {
    private static final String HEADING = "\n## Constraints\n";

    private static final Pattern SIZE = Pattern.compile("(?i)\\bconstraints\\b|\\binput size\\b|^what are the limits"
            + "|^how many \\w+ (?:at most|are there|can there be)\\W*$"
            + "|^how (?:large|big|long) (?:is|can) the "
            + "(?:input|array|list|string|text|tree|graph|grid)(?: be| get)?\\W*$");

    private ClarifyingQuestions() {}

    /// Matches typed text to a question. A plain question about input size gets the constraints, unless a prepared
    /// question clearly matches.
    public static Match meant(QuestionMatcher questionMatcher, String typed, Map<Integer, Question> questions) {
        Optional<Integer> quoted = quoted(typed, questions);
        if (quoted.isPresent()) {
            return new Match(true, List.of(quoted.get()));
        }
        Match meant = questionMatcher.matchOrQuote(typed, questions);
        boolean size = SIZE.matcher(typed).find() && questions.containsKey(KeywordMatcher.CONSTRAINTS);
        return !meant.sure() && size ? new Match(true, List.of(KeywordMatcher.CONSTRAINTS)) : meant;
    }

    /// Finds a verbatim match. Skips the alternative phrasings of the constraints question, which are too general
    /// to beat a prepared answer.
    public static Optional<Integer> quoted(String typed, Map<Integer, Question> questions) {
        String words = words(typed);
        return questions.entrySet().stream()
                .filter(each -> words(each.getValue().question()).equals(words)
                        || (each.getKey() != KeywordMatcher.CONSTRAINTS
                                && each.getValue().phrasings().stream().anyMatch(p -> words(p).equals(words))))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private static String words(String text) {
        return text.toLowerCase(Locale.ROOT).replaceAll("[\\s?.,!`'’]", "");
    }

    /// The prepared questions, the one about the constraints, and the [StatementSentenceAnswers] of the statement.
    public static SortedMap<Integer, Question> of(Problem problem) {
        var questions = new TreeMap<Integer, Question>();
        for (Question question : problem.interview().clarifications()) {
            questions.put(questions.size(), question);
        }
        int constraints = problem.statement().indexOf(HEADING);
        if (constraints >= 0) {
            String text = problem.statement()
                    .substring(constraints + HEADING.length())
                    .split("\n## ", 2)[0];
            questions.put(KeywordMatcher.CONSTRAINTS, constraints("Here's what you can rely on:\n" + text));
        }
        questions.putAll(StatementSentenceAnswers.of(statement(problem)));
        questions.putAll(StatementSentenceAnswers.of(problem.examples()));
        return Collections.unmodifiableSortedMap(questions);
    }

    private static Question constraints(String answer) {
        return new Question(
                "What are the constraints?",
                answer,
                List.of(
                        "How large can the input get?",
                        "How many are there?",
                        "What range are the values in?",
                        "Can it be negative?",
                        "Can it be zero?",
                        "Can it be empty?",
                        "Which characters does it contain?"));
    }

    /// The statement without the constraints.
    public static String statement(Problem problem) {
        return problem.statement().split(HEADING, 2)[0];
    }
}
