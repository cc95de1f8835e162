package onsite.app.exercises.assisted;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import onsite.codebase.assisted.AssistedExercise;
import onsite.codebase.assisted.ProposedEdit;
import onsite.localmodels.models.Embedder;

/// Maps a free-text request to a task: by word overlap, and by embedding similarity if the model is installed. Only a
/// sure match counts, because an unrelated proposal is worse than none. It never chooses among a task's proposals, so
/// phrasing can't select the correct one.
final class AssistantRequestClassifier {
    /// A request for whichever task is next.
    static final String FIX = "Fix the failing test";

    private static final double SCORE_MIN = 0.8;
    /// The weight of shared words beside the similarity of meaning.
    private static final double WORDS_WEIGHT = 0.3;

    /// How far the best task has to lead the next one.
    private static final double LEAD_MIN = 0.1;
    private static final Pattern WORD = Pattern.compile("\\p{L}\\p{Ll}{2,}|\\p{Lu}{2,}");
    private static final Pattern ONLY_FIX = Pattern.compile(
            "(?i)(?=.*\\b(?:fix|solve|implement|do|pass|green|failing)\\b)(?:(?:please|can|you|fix|make|get|solve|implement|do|the|this|that|it|all|both|two|new|failing|tests?|to|pass|green|bugs?|task|stage)\\W*+){1,12}");
    private static final Pattern WRITE_TEST =
            Pattern.compile("(?i)\\b(?:write|add|create|missing)\\b(?:\\W+\\w+){0,3}\\W+tests?\\b");
    private static final Pattern ABOUT_TESTS =
            Pattern.compile("(?i)\\b(?:test|check|cover|verif|assert|prove|reproduc|edge case)");
    private static final Pattern REPAIR = Pattern.compile("(?i)\\b(?:fix|failing|pass)\\b");
    private static final Pattern FASTER =
            Pattern.compile("(?i)\\b(?:fast|slow|speed|scal(?:e|ing|ab)|optimi[sz]|performan|efficien|bottleneck)");
    private static final Set<String> FILLERS = stems(
            "the and for with that this what why how does did doesn didn can you are was not its all from into when which make use add get fix test please should there has have one but out");

    private AssistantRequestClassifier() {}

    /// Everything that the assistant can change at a stage, as requests with their tasks. Each task has one request,
    /// which all of its proposals share, so the list says nothing about which are wrong.
    static SequencedMap<String, String> prepared(AssistedExercise exercise, int stage) {
        var requests = new LinkedHashMap<String, String>();
        exercise.proposals().stream()
                .filter(each -> each.stage() == stage && !each.isTest())
                .collect(Collectors.groupingBy(ProposedEdit::task, LinkedHashMap::new, Collectors.toList()))
                .forEach((task, all) -> requests.put(
                        all.getFirst().asks().stream()
                                .filter(ask -> !ask.equals(FIX) && !requests.containsKey(ask))
                                .filter(ask -> all.stream()
                                        .allMatch(each -> each.asks().contains(ask)))
                                .findFirst()
                                .orElse("Work on “" + task + "”"),
                        task));
        requests.put("Write a test", ProposedEdit.TEST);
        return requests;
    }

    /// Returns the task, [#FIX], or empty if nothing at this stage is a sure match.
    static Optional<String> task(String typed, AssistedExercise exercise, int stage, Optional<Embedder> embedder) {
        String clicked = prepared(exercise, stage).get(typed.strip());
        if (clicked != null) {
            return Optional.of(clicked);
        }
        if (WRITE_TEST.matcher(typed).find()) {
            return Optional.of(ProposedEdit.TEST);
        }
        if (ONLY_FIX.matcher(typed.strip()).matches()) {
            return Optional.of(FIX);
        }
        if (stage == exercise.about().stages().size() && FASTER.matcher(typed).find()) {
            return Optional.of(exercise.reference().getLast().task()); // The one about load.
        }
        boolean aboutTests =
                ABOUT_TESTS.matcher(typed).find() && !REPAIR.matcher(typed).find();
        var asks = new LinkedHashMap<String, List<String>>();
        var texts = new LinkedHashMap<String, String>();
        for (ProposedEdit each : exercise.proposals()) {
            if (each.stage() == stage && (aboutTests || !each.isTest())) {
                List<String> ways = asks.computeIfAbsent(each.task(), _ -> new ArrayList<>());
                each.asks().stream().filter(ask -> !ask.equals(FIX)).forEach(ways::add);
                ways.add(each.title());
                texts.merge(each.task(), " " + (each.isTest() ? "" : each.says()), String::concat);
            }
        }
        ToDoubleFunction<String> byWords = task -> shared(
                typed,
                String.join(" ", asks.getOrDefault(task, List.of())),
                texts.getOrDefault(task, "")
                        + (task.equals(ProposedEdit.TEST)
                                ? ""
                                : exercise.stage(stage).task()));
        return best(
                asks.keySet(),
                task -> embedder.map(model -> WORDS_WEIGHT * byWords.applyAsDouble(task)
                                + asks.getOrDefault(task, List.of()).stream()
                                        .mapToDouble(ask -> model.similarity(typed, ask))
                                        .max()
                                        .orElse(0))
                        .orElseGet(() -> byWords.applyAsDouble(task)));
    }

    private static Optional<String> best(Set<String> tasks, ToDoubleFunction<String> score) {
        List<Map.Entry<String, Double>> ranked = tasks.stream()
                .map(task -> Map.entry(task, score.applyAsDouble(task)))
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .toList();
        double bar = ranked.size() > 1 ? Math.max(SCORE_MIN, ranked.get(1).getValue() + LEAD_MIN) : SCORE_MIN;
        return ranked.stream()
                .findFirst()
                .filter(first -> first.getValue() >= bar)
                .map(Map.Entry::getKey);
    }

    /// Weighted word overlap between the request and a task. The task's sample requests weigh more than its other
    /// text.
    private static double shared(String typed, String asks, String other) {
        Set<String> strong = stems(asks);
        Set<String> weak = stems(other);
        DoubleSummaryStatistics words = stems(typed).stream()
                .filter(word -> !FILLERS.contains(word))
                .mapToDouble(word -> strong.contains(word) ? 1.5 : weak.contains(word) ? 0.6 : 0)
                .summaryStatistics();
        return words.getSum() / Math.max(2, words.getCount()); // one word alone is never sure
    }

    private static Set<String> stems(String text) {
        return WORD.matcher(text)
                .results()
                .map(MatchResult::group)
                .map(word -> word.toLowerCase(Locale.ROOT))
                .map(word -> word.replaceFirst("(?<=...)(?:ing|ed|es|er|s|e)$", ""))
                .collect(Collectors.toSet());
    }
}
