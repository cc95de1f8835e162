package onsite.localmodels.questions;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.exercise.InterviewerNotes.Question;
import onsite.localmodels.models.Embedder;
import onsite.localmodels.questions.KeywordMatcher.Match;

/// Computes every [MatchFeature] for one typed question.
final class FeatureExtractor {
    private static final List<Pattern> FORMS = Stream.of(
                    "how (?:many|much|big|large|long)\\b|maximum|at most",
                    "what (?:if|happens)|return (?:if|when|for)",
                    "\\b(?:can|may|could|am) i\\b|allowed|\\bok(?:ay)? (?:to|if)",
                    "\\breturn|do you (?:want|need)",
                    "\\b(?:have|has|need) to\\b|\\bmust\\b")
            .map(Pattern::compile)
            .toList();

    /// A possible answer of the interviewer.
    ///
    /// @param ways the phrasings of its question; for a quote, the sentence
    /// @param says the sentences of the answer
    /// @param texts both
    /// @param meanings the keywords of all texts
    private record Option(int number, List<String> ways, List<String> says, List<String> texts, Set<String> meanings) {
        static Option of(int number, Question question) {
            List<String> ways = KeywordMatcher.ways(question)
                    .map(StatementSentenceAnswers::plain)
                    .toList();
            List<String> answer = StatementSentenceAnswers.sentences(question.answer()).stream()
                    .map(StatementSentenceAnswers::plain)
                    .toList();
            List<String> says =
                    StatementSentenceAnswers.isQuote(number) || answer.isEmpty() ? ways.subList(0, 1) : answer;
            List<String> texts = Stream.concat(ways.stream(), says.stream()).toList();
            Set<String> meanings = texts.stream()
                    .flatMap(text -> KeywordExtractor.of(text).stream())
                    .collect(Collectors.toSet());
            return new Option(number, ways, says, texts, meanings);
        }
    }

    private final Embedder embedder;
    private final IntentClassifier intents;
    private final List<Option> options = new ArrayList<>();
    private final Map<Integer, double[]> closeness = new HashMap<>();
    private final String tidy;
    private final float[] vector;
    private final float[] subject;
    private final double[] intent;
    private final Set<String> meanings;
    private final List<Embedder.Word> words;
    private final Match byWords;

    FeatureExtractor(Embedder embedder, IntentClassifier intents, String typed, Map<Integer, Question> questions) {
        this.embedder = embedder;
        this.intents = intents;
        new TreeMap<>(questions).forEach((number, each) -> options.add(Option.of(number, each)));
        List<String> context =
                options.stream().flatMap(each -> each.texts().stream()).toList();
        tidy = QuestionTextCleaner.of(typed, context, embedder::knows);
        vector = embedder.embed(tidy);
        subject = mean(context);
        intent = intents.chances(vector);
        meanings = KeywordExtractor.ofTyped(typed, context);
        words = embedder.words(tidy).stream()
                .filter(word -> !KeywordExtractor.of(word.text()).isEmpty())
                .toList();
        byWords = KeywordMatcher.match(typed, questions);
    }

    /// The features of each option, keyed by question number.
    Map<Integer, Map<MatchFeature, Double>> all() {
        Map<Integer, Map<MatchFeature, Double>> all = new LinkedHashMap<>();
        for (Option option : options) {
            Map<MatchFeature, Double> clues = new EnumMap<>(MatchFeature.class);
            for (MatchFeature clue : MatchFeature.values()) {
                clues.put(clue, measure(clue, option));
            }
            all.put(option.number(), clues);
        }
        return all;
    }

    private double measure(MatchFeature clue, Option option) {
        return switch (clue) {
            case BASE -> 1;
            case CONSTRAINTS -> option.number() == KeywordMatcher.CONSTRAINTS ? 1 : 0;
            case OPTIONS -> Math.log(options.size());
            case ASIDE -> IntentClassifier.aside(intent);
            case WORDS_SURE -> byWords.equals(new Match(true, List.of(option.number()))) ? 1 : 0;
            case RARE_WORDS -> rareWords(option);
            case SAME_WORDS -> best(option.ways(), way -> KeywordMatcher.alike(meanings, KeywordExtractor.of(way)));
            case SAME_FORM -> best(option.ways(), way -> form(way).equals(form(tidy)) ? 1 : 0);
            case GIST -> Embedder.similarity(vector, Embedder.unit(mean(option.texts())));
            case PHRASING_DETAIL -> best(option.ways(), this::detail);
            case ANSWER_DETAIL -> best(option.says(), this::detail);
            case PHRASING_INTENT -> best(option.ways(), this::agreement);
            case ANSWER_INTENT -> best(option.says(), this::agreement);
            case SAME_CUE -> IntentClassifier.sameCue(tidy, intent, option.texts());
            case WORST_WORD -> Arrays.stream(closeness(option)).min().orElse(0);
            case QUOTE -> StatementSentenceAnswers.isQuote(option.number()) ? 1 : 0;
            case EXAMPLE -> StatementSentenceAnswers.isExample(option.number()) ? 1 : 0;
            case OWN_WORDS -> ownWords(option);
            case LENGTH -> Math.log1p(words.size());
            case CONSTRAINTS_FOR_A_CASE ->
                option.number() == KeywordMatcher.CONSTRAINTS && QuestionPatterns.asksWhatToDo(tidy) ? 1 : 0;
            case QUOTE_FOR_A_RULE ->
                StatementSentenceAnswers.isQuote(option.number()) && QuestionPatterns.asksAboutARule(tidy) ? 1 : 0;
            case CONSTRAINTS_FOR_INPUT ->
                option.number() == KeywordMatcher.CONSTRAINTS && QuestionPatterns.asksWhatCanOccur(tidy) ? 1 : 0;
            case SAME_PAIRS ->
                Math.log1p((double) QuestionPatterns.pairs(tidy).stream()
                        .filter(QuestionPatterns.pairs(String.join(" ", option.texts()))::contains)
                        .count());
        };
    }

    private double rareWords(Option option) {
        return meanings.stream()
                .filter(option.meanings()::contains)
                .mapToDouble(meaning -> 1.0
                        / options.stream()
                                .filter(o -> o.meanings().contains(meaning))
                                .count())
                .sum();
    }

    private static Optional<Pattern> form(String question) {
        String lower = question.toLowerCase(Locale.ROOT);
        return FORMS.stream().filter(form -> form.matcher(lower).find()).findFirst();
    }

    private double detail(String sentence) {
        return Embedder.similarity(offSubject(vector), offSubject(embedder.embed(sentence)));
    }

    private float[] offSubject(float[] sentence) {
        float[] rest = sentence.clone();
        for (int i = 0; i < rest.length; i++) {
            rest[i] -= subject[i];
        }
        return Embedder.unit(rest);
    }

    private double agreement(String sentence) {
        return IntentClassifier.agreement(intent, intents.chances(embedder.embed(sentence)));
    }

    /// The option's best similarity to each word of the question.
    private double[] closeness(Option option) {
        return closeness.computeIfAbsent(option.number(), _ -> closeness(option.texts()));
    }

    private double[] closeness(List<String> texts) {
        List<Embedder.Word> theirs =
                texts.stream().flatMap(text -> embedder.words(text).stream()).toList();
        return words.stream()
                .mapToDouble(word -> best(theirs, word::similarity))
                .toArray();
    }

    private double ownWords(Option option) {
        List<Option> others =
                options.stream().filter(it -> it.number() != option.number()).toList();
        return IntStream.range(0, words.size())
                .mapToDouble(i -> closeness(option)[i] - best(others, it -> closeness(it)[i]))
                .filter(lead -> lead > 0)
                .sum();
    }

    private float[] mean(List<String> sentences) {
        float[] mean = new float[vector.length];
        for (String sentence : sentences) {
            float[] each = embedder.embed(sentence);
            for (int i = 0; i < mean.length; i++) {
                mean[i] += each[i] / sentences.size();
            }
        }
        return mean;
    }

    private static <T> double best(Collection<T> all, ToDoubleFunction<T> measure) {
        return all.stream().mapToDouble(measure).max().orElse(0);
    }
}
