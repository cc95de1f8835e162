package onsite.career.story;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import onsite.exercise.interview.Question;
import onsite.exercise.interview.RoundType;

/// A candidate's story for behavioral questions.
///
/// @param title the candidate's own name for it
/// @param parts the STAR sections; may be empty strings while the story is unfinished
/// @param numbers supporting metrics, for follow-up questions; may be empty
/// @param answers the questions and principles that it fits: question slugs and theme ids
/// @param told as the candidate told it in a round, until they've sorted it into the sections
public record Story(
        String title,
        Map<StorySection, String> parts,
        String numbers,
        SortedSet<String> answers,
        Optional<String> told) {

    public Story(String title, Map<StorySection, String> parts, String numbers, SortedSet<String> answers) {
        this(title, parts, numbers, answers, Optional.empty());
    }

    public Story {
        told = told.filter(text -> !text.isBlank());
        var copy = new EnumMap<StorySection, String>(StorySection.class);
        for (StorySection part : StorySection.values()) {
            copy.put(part, Objects.requireNonNullElse(parts.get(part), ""));
        }
        parts = Collections.unmodifiableMap(copy);
        answers = Collections.unmodifiableSortedSet(new TreeSet<>(answers));
    }

    public String part(StorySection part) {
        return Objects.requireNonNull(parts.get(part));
    }

    /// Whether it's a good answer to a question.
    public boolean fits(Question question) {
        return answers.contains(question.slug().text()) || answers.contains(question.theme());
    }

    /// Whether a question asks for a story at all, and not for an opinion.
    public static boolean isAskedFor(Question question) {
        return question.round() == RoundType.BEHAVIORAL
                && (question.isPasted()
                        ? question.theme().equals(Question.PASTED)
                        : question.asks().startsWith("Tell me about"));
    }
}
