package onsite.localmodels.questions;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.exercise.InterviewerNotes.Question;

/// Matches a typed question to a prepared one by keywords alone.
///
/// Each prepared question scores points for shared keywords, more for rare ones, and for a similar phrasing. A softmax
/// over the scores and [#NONE], for "none of these", gives the probabilities. After changing a constant here, run this
/// class's test, which has hundreds of typed questions.
public final class KeywordMatcher {
    /// The number of the question about a problem's constraints, above those of its prepared questions.
    public static final int CONSTRAINTS = 1_000;

    private static final double SHARED = 2;
    private static final double ALIKE = 4;
    private static final double LESS_PRECISE = -1; // a prepared answer is more precise
    private static final double NONE = 2.5;
    private static final double SURE = 0.8;
    private static final double PLAUSIBLE = 0.15;

    /// Topics that candidates ask about for nearly every problem. The constraints answer them if no prepared
    /// question does: whatever they don't rule out can happen.
    private static final Set<String> BASIC = Set.of("#size", "#range", "#empty", "#negative", "#duplicate", "#sorted");

    /// Topics that the constraints always cover.
    private static final Set<String> LIMITS = Set.of("#size", "#range", "#negative");

    /// "Is the array sorted?" asks the same as "Are the values sorted?" and "Is it sorted?".
    private static final Set<String> INPUT =
            KeywordExtractor.of("array, list, string, value, number, element, item, data");

    /// The result of matching a typed question.
    ///
    /// @param sure whether the questions certainly answer it; then there's one, or one and the constraints
    /// @param questions up to three, the likeliest first
    public record Match(boolean sure, List<Integer> questions) {
        public Match {
            questions = List.copyOf(questions);
        }
    }

    private record Prepared(List<Set<String>> phrasings, Set<String> all) {
        static Prepared of(Question question) {
            List<Set<String>> phrasings =
                    ways(question).map(KeywordExtractor::of).toList();
            Set<String> all = new HashSet<>(KeywordExtractor.of(question.answer()));
            phrasings.forEach(all::addAll);
            return new Prepared(phrasings, all);
        }

        Prepared without(Set<String> meanings) {
            return new Prepared(
                    phrasings.stream().map(each -> minus(each, meanings)).toList(), minus(all, meanings));
        }
    }

    private KeywordMatcher() {}

    /// @param all the interview's questions, by number. Quotes are ignored, because keywords alone can't match them
    public static Match match(String typed, Map<Integer, Question> all) {
        Map<Integer, Question> questions = new HashMap<>(all);
        questions.keySet().removeIf(StatementSentenceAnswers::isQuote);
        List<String> context = questions.values().stream()
                .flatMap(q -> Stream.concat(ways(q), Stream.of(q.answer())))
                .toList();
        Set<String> meanings = KeywordExtractor.ofTyped(typed, context);
        Map<Integer, Prepared> prepared = prepared(questions);
        Optional<Integer> basic = basic(meanings, prepared);
        if (basic.isPresent()) {
            return new Match(true, List.of(basic.get()));
        }
        Map<Integer, Double> weights = new HashMap<>();
        prepared.forEach((number, question) -> {
            double points = points(meanings, question, prepared.values());
            boolean constraints = number == CONSTRAINTS;
            weights.put(number, Math.exp(constraints ? points + LESS_PRECISE : points));
        });
        double total =
                Math.exp(NONE) + weights.values().stream().mapToDouble(w -> w).sum();
        List<Map.Entry<Integer, Double>> likeliest = weights.entrySet().stream()
                .filter(entry -> entry.getValue() >= PLAUSIBLE * total)
                .sorted(Map.Entry.<Integer, Double>comparingByValue().reversed())
                .limit(2)
                .toList();
        boolean sure = !likeliest.isEmpty() && likeliest.getFirst().getValue() >= SURE * total;
        return new Match(
                sure,
                likeliest.stream().limit(sure ? 1 : 2).map(Map.Entry::getKey).toList());
    }

    /// The answer to a typed question. It names the question that it was written for, unless that's what was asked.
    public static String answer(String typed, int number, Question question) {
        if (number == CONSTRAINTS) {
            return "You can assume valid input. " + question.answer();
        }
        return StatementSentenceAnswers.isQuote(number)
                        || KeywordExtractor.of(typed).equals(KeywordExtractor.of(question.question()))
                ? question.answer()
                : "I take that as “" + question.question() + "” " + question.answer();
    }

    /// Whether a question's keywords are about size, range, sign or emptiness, and otherwise occur in the problem.
    static boolean isGeneral(String typed, Collection<Question> questions) {
        Set<String> meanings = KeywordExtractor.of(typed);
        Set<String> known = new HashSet<>(INPUT);
        questions.forEach(question -> known.addAll(Prepared.of(question).all()));
        return (meanings.contains("#empty") || !Collections.disjoint(meanings, LIMITS)) && known.containsAll(meanings);
    }

    /// Matches a question that is about just one of the [#BASIC] topics.
    private static Optional<Integer> basic(Set<String> meanings, Map<Integer, Prepared> prepared) {
        Set<String> about = minus(meanings, INPUT);
        if (about.size() != 1 || !BASIC.containsAll(about)) {
            return Optional.empty();
        }
        List<Integer> related = prepared.keySet().stream()
                .filter(number -> number != CONSTRAINTS)
                .filter(number -> Objects.requireNonNull(prepared.get(number)).phrasings().stream()
                        .anyMatch(each -> each.containsAll(about)))
                .toList();
        List<Integer> same = related.stream()
                .filter(number -> Objects.requireNonNull(prepared.get(number)).phrasings().stream()
                        .anyMatch(each -> minus(each, INPUT).equals(about)))
                .toList();
        // "How large can the array get?" isn't "How large can the target get?"
        boolean another = same.isEmpty() && LIMITS.containsAll(about) && !about.equals(meanings);
        if (related.isEmpty() || another) {
            return Optional.of(CONSTRAINTS).filter(prepared::containsKey);
        }
        return related.size() == 1 ? same.stream().findFirst() : Optional.empty();
    }

    private static Map<Integer, Prepared> prepared(Map<Integer, Question> questions) {
        Map<Integer, Prepared> prepared = new HashMap<>();
        questions.forEach((number, question) -> prepared.put(number, Prepared.of(question)));
        Prepared constraints = prepared.remove(CONSTRAINTS);
        if (constraints != null) {
            Set<String> asked = prepared.values().stream()
                    .flatMap(question -> question.phrasings().stream())
                    .flatMap(Set::stream)
                    .collect(Collectors.toSet());
            prepared.put(CONSTRAINTS, constraints.without(asked));
        }
        return prepared;
    }

    private static double points(Set<String> typed, Prepared question, Collection<Prepared> all) {
        double shared = 0;
        for (String meaning : typed) {
            if (question.all().contains(meaning)) {
                shared += 1.0
                        / all.stream().filter(q -> q.all().contains(meaning)).count();
            }
        }
        double alike = question.phrasings().stream()
                .mapToDouble(phrasing -> alike(typed, phrasing))
                .max()
                .orElse(0);
        return SHARED * shared + ALIKE * alike;
    }

    /// The Dice coefficient of two keyword sets: 0 if they're disjoint, 1 if they're equal.
    static double alike(Set<String> a, Set<String> b) {
        int size = a.size() + b.size();
        return size == 0 || Collections.disjoint(a, b)
                ? 0
                : 2.0 * (a.size() - minus(a, b).size()) / size;
    }

    private static Set<String> minus(Set<String> a, Set<String> b) {
        return a.stream().filter(each -> !b.contains(each)).collect(Collectors.toSet());
    }

    static Stream<String> ways(Question question) {
        return Stream.concat(Stream.of(question.question()), question.phrasings().stream());
    }
}
