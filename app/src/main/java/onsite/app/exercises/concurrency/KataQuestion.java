package onsite.app.exercises.concurrency;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import onsite.app.platform.html.Html;
import onsite.app.platform.html.Markdown;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.concurrency.Kata;
import onsite.exercise.ExerciseId;
import onsite.exercise.InterviewerNotes.Question;
import onsite.localmodels.questions.KeywordMatcher.Match;
import onsite.localmodels.questions.QuestionMatcher;
import onsite.localmodels.questions.StatementSentenceAnswers;

/// A candidate's question about a kata, answered with a quote from its statement. Katas have no prepared answers.
///
/// @param address the form's URL
/// @param typed empty until the candidate asks
public record KataQuestion(String address, String typed, Html answer) {
    static KataQuestion of(QuestionMatcher questionMatcher, Kata kata, String typed) {
        String address = ExerciseRegistry.address(new ExerciseId(ExerciseRegistry.KATA, kata.slug()))
                + "/ask?language="
                + kata.language().id();
        if (typed.isEmpty()) {
            return new KataQuestion(address, typed, Html.NONE);
        }
        Map<Integer, Question> quotes = StatementSentenceAnswers.of(KataStatement.withComments(kata));
        Match meant = questionMatcher.match(typed, quotes);
        List<Question> found = meant.questions().stream()
                .map(number -> Objects.requireNonNull(quotes.get(number)))
                .toList();
        String answer = found.isEmpty()
                ? "I found nothing about that in the statement."
                : meant.sure()
                        ? found.getFirst().answer()
                        : found.stream()
                                .map(quote -> "\n- " + quote.question())
                                .collect(Collectors.joining("", "The closest matches:\n", ""));
        return new KataQuestion(address, typed, Markdown.render(answer));
    }
}
