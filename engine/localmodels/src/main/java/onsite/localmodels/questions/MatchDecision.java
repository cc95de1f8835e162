package onsite.localmodels.questions;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import onsite.exercise.InterviewerNotes.Question;
import onsite.localmodels.questions.KeywordMatcher.Match;

/// Turns match probabilities into the interviewer's action: answer, offer a choice, or neither.
public final class MatchDecision {
    /// At this probability or above, the interviewer answers right away.
    private static final double SURE = 0.85;

    /// At this probability or above, a sentence of the statement is worth quoting.
    private static final double LIKELY = 0.6;

    /// At this probability or above, an option is suggested with "Do you mean this?"
    private static final double PLAUSIBLE = 0.002;

    /// The minimum total probability for making any suggestions.
    private static final double WORTH_ASKING = 0.08;

    private static final int CHOICES_MAX = 3;

    private static final Pattern NEVER_EMPTY = Pattern.compile("`[1-9] ≤ (?:\\w+\\.length|number of nodes) ≤");
    private static final Pattern MAYBE_EMPTY = Pattern.compile("`0 ≤ [^≤]*(?:length|number of nodes)");
    private static final Pattern DENIES =
            Pattern.compile("(?i)\\b(?:at least|never|always (?:has|is)|no|not|1 to)\\b|n't");

    /// Matches replies that don't answer an either-or question.
    private static final Pattern NO_CHOICE = Pattern.compile("(?:Any|Both|Either)\\b");

    private record Choice(int number, double chance) {
        Choice plus(Choice other) {
            return new Choice(number, chance + other.chance);
        }
    }

    private MatchDecision() {}

    /// @param chances the probability of each question, by its number
    public static Match of(String typed, Map<Integer, Question> questions, Map<Integer, Double> chances) {
        List<Choice> choices = likeliest(questions, chances);
        if (choices.stream().mapToDouble(Choice::chance).sum() < WORTH_ASKING) {
            return new Match(false, List.of());
        }
        List<Integer> numbers = choices.stream().map(Choice::number).toList();
        List<Choice> answers = withConstraints(choices);
        boolean sure = answers.stream().mapToDouble(Choice::chance).sum() >= SURE
                && answers.stream().noneMatch(each -> misleads(typed, each.number(), questions));
        return new Match(sure, sure ? numbers.subList(0, answers.size()) : numbers);
    }

    /// The likeliest choice. The constraints often repeat a prepared answer, and then the two split the probability.
    /// If they're the top two, both are given.
    private static List<Choice> withConstraints(List<Choice> choices) {
        List<Choice> top = choices.stream().limit(2).toList();
        boolean isSplit = top.getFirst().chance() < SURE
                && top.stream().anyMatch(each -> each.number() == KeywordMatcher.CONSTRAINTS);
        return isSplit ? top : top.subList(0, 1);
    }

    static Optional<Integer> likelyQuote(Map<Integer, Question> questions, Map<Integer, Double> chances) {
        return likeliest(questions, chances).stream()
                .filter(each -> each.chance() >= LIKELY)
                .map(Choice::number)
                .filter(StatementSentenceAnswers::isQuote)
                .findFirst();
    }

    /// The top choices. Sentences that yield the same quote are merged under the likeliest of them.
    private static List<Choice> likeliest(Map<Integer, Question> questions, Map<Integer, Double> chances) {
        Comparator<Choice> likeliestFirst =
                Comparator.comparingDouble(Choice::chance).reversed();
        Map<String, Choice> byAnswer = new LinkedHashMap<>();
        chances.entrySet().stream()
                .map(each -> new Choice(each.getKey(), each.getValue()))
                .sorted(likeliestFirst)
                .forEach(each -> {
                    Question question = Objects.requireNonNull(questions.get(each.number()));
                    String key =
                            StatementSentenceAnswers.isQuote(each.number()) ? question.answer() : "#" + each.number();
                    byAnswer.merge(key, each, Choice::plus);
                });
        return byAnswer.values().stream()
                .filter(each -> each.chance() >= PLAUSIBLE)
                .sorted(likeliestFirst)
                .limit(CHOICES_MAX)
                .toList();
    }

    /// Whether the answer is about something similar, but could be taken for a yes or no to this.
    private static boolean misleads(String typed, int number, Map<Integer, Question> questions) {
        Question question = Objects.requireNonNull(questions.get(number));
        if (number == KeywordMatcher.CONSTRAINTS) {
            return QuestionPatterns.asksWhatToDo(typed)
                    && !KeywordExtractor.of(typed).contains("#empty");
        }
        String all = KeywordMatcher.ways(question).collect(Collectors.joining(" ", "", question.answer()));
        if (!QuestionPatterns.values(typed).stream().allMatch(QuestionPatterns.bare(all)::contains)) {
            return true;
        }
        if (typed.contains(" or ")
                && !all.contains(" or ")
                && NO_CHOICE.matcher(question.answer()).lookingAt()) {
            return true;
        }
        Question constraints = questions.get(KeywordMatcher.CONSTRAINTS);
        if (constraints == null) {
            return false;
        }
        if (QuestionPatterns.asksForASize(typed) && !QuestionPatterns.asksForASize(question.question())) {
            return question.answer().chars().noneMatch(Character::isDigit);
        }
        return QuestionPatterns.asksIfItCanBeEmpty(typed)
                && NEVER_EMPTY.matcher(constraints.answer()).find()
                && !MAYBE_EMPTY.matcher(constraints.answer()).find()
                && !DENIES.matcher(question.answer()).find();
    }
}
