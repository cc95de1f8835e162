package onsite.app.assisted;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import onsite.codebase.assisted.AssistedExercise;
import onsite.codebase.assisted.ProposedEdit;
import onsite.listening.models.Embedder;

/// Maps a free-text request to a task: by embedding similarity if the model is installed, and by word overlap
/// otherwise. It never chooses among a task's proposals, so phrasing can't select the correct one.
final class AssistantRequestClassifier {
    /// A request for whichever task is next.
    static final String FIX = "Fix the failing test";

    private static final double SIMILARITY_MIN = 0.35;
    private static final double WORDS_MIN = 0.34;
    private static final Pattern WORD = Pattern.compile("\\p{L}\\p{Ll}{2,}|\\p{Lu}{2,}");
    private static final Pattern ONLY_FIX = Pattern.compile(
            "(?i)(?:(?:please|can|you|fix|make|get|solve|implement|do|the|this|that|it|all|both|two|new|failing|tests?|to|pass|green|bugs?|task|stage)\\W*+){1,12}");
    private static final Pattern WRITE_TEST =
            Pattern.compile("(?i)\\b(?:write|add|create|missing)\\b(?:\\W+\\w+){0,3}\\W+tests?\\b");
    private static final Pattern ABOUT_TESTS =
            Pattern.compile("(?i)\\b(?:test|check|cover|verif|assert|prove|reproduc|edge case)");
    private static final Pattern REPAIR = Pattern.compile("(?i)\\b(?:fix|failing|pass)\\b");
    private static final Pattern FASTER =
            Pattern.compile("(?i)\\b(?:fast|slow|speed|scal(?:e|ing|ab)|optimi[sz]|perform|efficien|bottleneck)");
    private static final Set<String> FILLERS = stems(
            "the and for with that this what why how does did doesn didn can you are was not its all from into when which make use add get fix test please should there has have one but out");

    private AssistantRequestClassifier() {}

    /// Returns the task, [#FIX], or empty if the assistant can't handle the request at this stage.
    static Optional<String> task(String typed, AssistedExercise exercise, int stage, Optional<Embedder> embedder) {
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
        Optional<String> byMeaning = embedder.flatMap(model -> best(
                asks,
                SIMILARITY_MIN,
                task -> asks.getOrDefault(task, List.of()).stream()
                        .mapToDouble(ask -> model.similarity(typed, ask))
                        .max()
                        .orElse(0)));
        return byMeaning.or(() -> best(
                asks,
                WORDS_MIN,
                task -> shared(
                        typed,
                        String.join(" ", asks.getOrDefault(task, List.of())),
                        texts.getOrDefault(task, "")
                                + (task.equals(ProposedEdit.TEST)
                                        ? ""
                                        : exercise.stage(stage).task()))));
    }

    private static Optional<String> best(
            Map<String, List<String>> tasks, double least, ToDoubleFunction<String> score) {
        return tasks.keySet().stream()
                .map(task -> Map.entry(task, score.applyAsDouble(task)))
                .filter(scored -> scored.getValue() >= least)
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
    }

    /// Weighted word overlap between the request and a task. The task's sample requests weigh more than its other
    /// text.
    private static double shared(String typed, String asks, String other) {
        Set<String> strong = stems(asks);
        Set<String> weak = stems(other);
        return stems(typed).stream()
                .filter(word -> !FILLERS.contains(word))
                .mapToDouble(word -> strong.contains(word) ? 1.5 : weak.contains(word) ? 0.6 : 0)
                .average()
                .orElse(0);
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
