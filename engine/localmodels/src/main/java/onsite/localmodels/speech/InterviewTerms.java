package onsite.localmodels.speech;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.exercise.text.EditDistance;

/// Fixes the spelling of technical terms, without adding one that nobody said. The prompt has general terms and
/// the candidate's own names, never an exercise's, and a term from it only replaces words that sound like it in the
/// unprompted transcript.
final class InterviewTerms {
    private static final List<String> TERMS = List.of(
            "arrays",
            "indices",
            "integers",
            "duplicates",
            "brute force",
            "hash map",
            "heap",
            "queue",
            "deque",
            "trie",
            "nodes",
            "null",
            "two pointers",
            "binary search",
            "breadth-first search",
            "BFS",
            "DFS",
            "Dijkstra",
            "recursion",
            "memoization",
            "amortized",
            "edge cases",
            "mutex",
            "cache",
            "Redis",
            "Kafka",
            "Postgres",
            "SQL",
            "API",
            "sharding",
            "replicas",
            "quorum",
            "latency",
            "throughput",
            "idempotency",
            "WebSockets",
            "Cassandra",
            "DynamoDB",
            "nginx",
            "pub/sub",
            "TTL",
            "QPS",
            "p99",
            "O of n",
            "O of 1",
            "O of n log n");

    /// Words that sound like a term, but have their own meaning in an interview.
    private static final Pattern KEPT = Pattern.compile(
            "(?i)(?<!')\\b(?:[mkve]|\\d+|not?|keep|cheap|help|hope|trees?|try|sharing|catch|[bd]fs|depth|best)\\b");

    private static final double DIFFERENCE_MAX = 0.4;
    private static final int RUN_WORDS_MAX = 4;
    private static final int STEM_LETTERS = 6;

    /// These turn a word into its opposite, as in "deduplicated", and are too short to hear reliably.
    private static final Pattern NEGATION = Pattern.compile("^(?:de|un|non|a|in|im)");

    private final List<String> terms;
    private final Set<String> stems;

    InterviewTerms(OwnNames names) {
        terms = Stream.concat(TERMS.stream(), names.names().stream()).distinct().toList();
        stems = terms.stream()
                .flatMap(term -> words(term).stream())
                .filter(word -> !word.equals("of"))
                .map(InterviewTerms::stem)
                .collect(Collectors.toUnmodifiableSet());
    }

    String prompt() {
        return prompt(terms);
    }

    static String prompt(List<String> terms) {
        return "In this interview we talk about " + String.join(", ", terms) + ". Okay, go ahead.";
    }

    /// Whether a transcript only has parts of the prompt for these terms, as Whisper's may for a clip without words.
    /// One word or one term can be a whole answer, so it doesn't count.
    static boolean onlyRepeatsPrompt(String transcript, List<String> terms) {
        boolean mayBeAnswer = words(transcript.strip()).size() == 1
                || terms.stream().anyMatch(term -> letters(term).equals(letters(transcript)));
        String prompt = letters(prompt(terms));
        return !terms.isEmpty()
                && !mayBeAnswer
                && !letters(transcript).isEmpty()
                && Stream.of(transcript.split("[.!?]", -1)).allMatch(sentence -> prompt.contains(letters(sentence)));
    }

    /// Aligns both transcripts by their longest common subsequence of words, and decides each difference.
    String respell(String plainText, String promptedText) {
        List<String> plain = words(SpokenComplexity.normalize(plainText));
        List<String> prompted = words(SpokenComplexity.normalize(promptedText));
        int[][] common = commonLengths(plain, prompted);
        List<String> result = new ArrayList<>();
        int i = 0;
        int j = 0;
        int plainFrom = 0;
        int promptedFrom = 0;
        while (i < plain.size() && j < prompted.size()) {
            if (letters(plain.get(i)).equals(letters(prompted.get(j)))) {
                result.addAll(choose(plain.subList(plainFrom, i), prompted.subList(promptedFrom, j)));
                result.add(plain.get(i));
                plainFrom = ++i;
                promptedFrom = ++j;
            } else if (common[i + 1][j] >= common[i][j + 1]) {
                i++;
            } else {
                j++;
            }
        }
        result.addAll(choose(plain.subList(plainFrom, plain.size()), prompted.subList(promptedFrom, prompted.size())));
        return SpokenComplexity.normalize(String.join(" ", result));
    }

    private static int[][] commonLengths(List<String> first, List<String> second) {
        int[][] common = new int[first.size() + 1][second.size() + 1];
        for (int i = first.size() - 1; i >= 0; i--) {
            for (int j = second.size() - 1; j >= 0; j--) {
                common[i][j] = letters(first.get(i)).equals(letters(second.get(j)))
                        ? common[i + 1][j + 1] + 1
                        : Math.max(common[i + 1][j], common[i][j + 1]);
            }
        }
        return common;
    }

    private List<String> choose(List<String> plain, List<String> prompted) {
        String heard = String.join(" ", plain);
        boolean hasTerm = prompted.stream().map(InterviewTerms::stem).anyMatch(stems::contains);
        if (!hasTerm || plain.size() > RUN_WORDS_MAX || KEPT.matcher(heard).find()) {
            return plain;
        }
        String suggested = String.join(" ", prompted);
        if (isOpposite(letters(heard), letters(suggested)) || isOpposite(letters(suggested), letters(heard))) {
            return plain;
        }
        return isSimilar(letters(heard), letters(suggested)) || isSimilar(sound(heard), sound(suggested))
                ? prompted
                : plain;
    }

    private static boolean isOpposite(String word, String other) {
        String bare = NEGATION.matcher(other).replaceFirst("");
        return !bare.equals(other)
                && bare.length() >= STEM_LETTERS
                && stem(word).equals(stem(bare));
    }

    private static boolean isSimilar(String first, String second) {
        return EditDistance.levenshtein(first, second) <= DIFFERENCE_MAX * Math.max(first.length(), second.length());
    }

    /// A rough phonetic spelling, in which "deck" and "deque" are the same.
    private static String sound(String text) {
        String symbols = text.replaceAll("(?i)\\b(?:over|a rough)\\b", "of")
                .replaceAll("(?i)\\b(?:all|oh)\\b", "o")
                .replaceAll("(?i)\\b(?:in|end|v?an)\\b", "n")
                .replaceAll("(?i)\\bone\\b", "1");
        return letters(symbols)
                .replaceAll("[cq](?:ue)+|ck|[cq]", "k")
                .replace('z', 's')
                .replace('v', 'f')
                .replace('y', 'i')
                .replaceAll("(.)\\1", "$1");
    }

    private static String stem(String word) {
        String singular = letters(word).replaceFirst("s$", "");
        return singular.substring(0, Math.min(singular.length(), STEM_LETTERS));
    }

    private static String letters(String text) {
        return text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
    }

    private static List<String> words(String text) {
        return List.of(text.split(" +", -1));
    }
}
