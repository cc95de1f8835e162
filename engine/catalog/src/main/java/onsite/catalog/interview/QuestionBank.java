package onsite.catalog.interview;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import onsite.exercise.Slug;
import onsite.exercise.interview.Question;
import onsite.exercise.interview.QuestionTheme;
import onsite.exercise.interview.RoundType;

/// The question bank for rounds that don't use coding problems.
public record QuestionBank(List<QuestionTheme> themes, SortedMap<Slug, Question> questions) {
    public QuestionBank {
        themes = List.copyOf(themes);
        questions = Collections.unmodifiableSortedMap(new TreeMap<>(questions));
    }

    /// The label of a question's theme.
    public String theme(Question question) {
        return themes.stream()
                .filter(theme -> theme.round() == question.round())
                .filter(theme -> theme.id().equals(question.theme()))
                .map(QuestionTheme::label)
                .findFirst()
                .orElse(question.theme());
    }

    public List<Question> of(RoundType round) {
        return questions.values().stream().filter(q -> q.round() == round).toList();
    }
}
