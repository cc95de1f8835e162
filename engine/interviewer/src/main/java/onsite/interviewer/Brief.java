package onsite.interviewer;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.exercise.InterviewerNotes.Question;

/// What the interviewer knows about an exercise, up to the candidate's current stage. It has no reference code.
///
/// @param statement the task as the candidate sees it, in Markdown
/// @param facts the prepared answers, by the number that a round's events store
/// @param approach the expected one, in words; only a model gets it. May be empty
/// @param hints by the number that a round's events store. Those of a stage go from gentle to revealing
/// @param firstHint the lowest number of the current stage's hints
/// @param followUps for when the last stage works
/// @param complexity the expected one, in words; only a model gets it. May be empty
public record Brief(
        String statement,
        SortedMap<Integer, Question> facts,
        String approach,
        SortedMap<Integer, String> hints,
        int firstHint,
        List<Question> followUps,
        String complexity,
        Agenda agenda) {
    private static final Pattern NEEDS_QUESTION =
            Pattern.compile("(?:Return|Yes|No[,.]|It|They|That|Then|Skip|Mention|Either(?= is| one| way))(?!\\w)");

    public Brief {
        facts = Collections.unmodifiableSortedMap(new TreeMap<>(facts));
        hints = Collections.unmodifiableSortedMap(new TreeMap<>(hints));
        followUps = List.copyOf(followUps);
    }

    /// Numbers facts or hints from 0.
    public static <T> SortedMap<Integer, T> numbered(List<T> items) {
        var numbered = new TreeMap<Integer, T>();
        items.forEach(each -> numbered.put(numbered.size(), each));
        return numbered;
    }

    /// The number of the current stage's first hint that isn't taken.
    public Optional<Integer> nextHint(Predicate<Integer> taken) {
        return hints.tailMap(firstHint).keySet().stream().filter(taken.negate()).findFirst();
    }

    /// The answers with these numbers, as paragraphs.
    public String answers(List<Integer> numbers) {
        return numbers.stream()
                .flatMap(number -> Stream.ofNullable(facts.get(number)))
                .map(Brief::answer)
                .distinct()
                .collect(Collectors.joining("\n\n"));
    }

    /// "Return true" could answer anything, so the interviewer repeats the question first.
    private static String answer(Question fact) {
        return (needsQuestion(fact.answer()) ? fact.question() + " " : "")
                + fact.answer().strip();
    }

    static boolean needsQuestion(String answer) {
        return NEEDS_QUESTION.matcher(answer).lookingAt();
    }

    /// For a round in which code can't be run.
    public Brief withoutRuns() {
        return new Brief(statement, facts, approach, hints, firstHint, followUps, complexity, agenda.withoutRuns());
    }
}
