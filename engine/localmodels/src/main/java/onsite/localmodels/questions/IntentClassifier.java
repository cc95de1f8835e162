package onsite.localmodels.questions;

import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.localmodels.models.Embedder;

/// Classifies a question into the intents that recur across exercises, from `intents.txt` and `cues.txt`.
final class IntentClassifier {
    /// The number of off-topic intents at the end of the list.
    private static final int ASIDES = 3;

    /// The softmax scale: the log-odds per unit of similarity.
    private static final double SHARPNESS = 16;

    /// The similarity at which an intent is as likely as none of them.
    private static final double NONE = 0.45;

    private static final List<Map.Entry<String, String>> ALL = WordListReader.read("intents.txt");
    private static final List<List<String>> EXAMPLES = ALL.stream()
            .map(each ->
                    Stream.of(each.getValue().split("\\|")).map(String::strip).toList())
            .toList();

    /// The intents that a problem's constraints answer.
    private static final Set<String> GENERAL = Set.of("size", "range", "negative", "zero", "empty", "valid");

    /// The cue patterns, by intent index.
    private static final Map<Integer, Pattern> CUES = cues();

    private final float[][][] vectors;

    /// Caches probabilities by vector identity, for as long as the embedder caches the vector.
    @SuppressWarnings("UndefinedEquals")
    private final Map<float[], double[]> known = Collections.synchronizedMap(new WeakHashMap<>());

    /// Embeds all example questions, which takes about a second.
    IntentClassifier(Embedder embedder) {
        vectors = EXAMPLES.stream()
                .map(ways -> ways.stream().map(embedder::embed).toArray(float[][]::new))
                .toArray(float[][][]::new);
    }

    private static Map<Integer, Pattern> cues() {
        List<String> names = ALL.stream().map(Map.Entry::getKey).toList();
        Map<Integer, Pattern> cues = new HashMap<>();
        for (Map.Entry<String, String> cue : WordListReader.read("cues.txt")) {
            if (!names.contains(cue.getKey())) {
                throw new IllegalStateException("intents.txt has no intent " + cue.getKey());
            }
            String words = cue.getValue().replaceAll("\\n +", "");
            cues.put(names.indexOf(cue.getKey()), Pattern.compile("(?<!\\w)(?:" + words + ")(?!\\w)"));
        }
        return cues;
    }

    /// A score from 0 to 1 for the likeliest intent whose cue appears in both the question and the sentences.
    static double sameCue(String question, double[] chances, List<String> sentences) {
        String text = String.join("\n", sentences).toLowerCase(Locale.ROOT);
        return CUES.entrySet().stream()
                .filter(cue -> cue.getValue().matcher(question).find())
                .filter(cue -> cue.getValue().matcher(text).find())
                .mapToDouble(cue -> Math.sqrt(chances[cue.getKey()]))
                .max()
                .orElse(0);
    }

    static Stream<String> examples() {
        return EXAMPLES.stream().flatMap(List::stream);
    }

    /// The probability of each intent. The remainder is the probability of none.
    double[] chances(float[] sentence) {
        return known.computeIfAbsent(sentence, this::measured);
    }

    private double[] measured(float[] sentence) {
        double[] weights = new double[vectors.length];
        for (int i = 0; i < weights.length; i++) {
            double closest = 0;
            double sum = 0;
            for (float[] example : vectors[i]) {
                double similarity = Embedder.similarity(sentence, example);
                closest = Math.max(closest, similarity);
                sum += similarity;
            }
            double close = 0.75 * closest + 0.25 * sum / vectors[i].length;
            weights[i] = Math.exp(SHARPNESS * (close - NONE));
        }
        double total = 1 + Arrays.stream(weights).sum();
        return Arrays.stream(weights).map(weight -> weight / total).toArray();
    }

    /// The Bhattacharyya coefficient of two intent distributions, from 0 to 1, without the off-topic intents.
    static double agreement(double[] a, double[] b) {
        double sum = 0;
        for (int i = 0; i < a.length - ASIDES; i++) {
            sum += Math.sqrt(a[i] * b[i]);
        }
        return sum;
    }

    /// Whether a question is more likely than not about the size, range, sign, emptiness or validity of the input.
    static boolean isGeneral(double[] chances) {
        return IntStream.range(0, chances.length)
                        .filter(i -> GENERAL.contains(ALL.get(i).getKey()))
                        .mapToDouble(i -> chances[i])
                        .sum()
                > 0.5;
    }

    /// The probability that a question is about the interview, the job, or nothing.
    static double aside(double[] chances) {
        return Arrays.stream(chances, chances.length - ASIDES, chances.length).sum();
    }
}
