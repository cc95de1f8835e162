package onsite.concurrency;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/// How reliably the judge finds mistakes, and how long that takes, as tables in Markdown.
final class DetectionTable {
    private final int runs;
    private final List<Row> rows = new ArrayList<>();

    DetectionTable(int runs) {
        this.runs = runs;
    }

    private record Row(String kata, KataCheck.Version version) {
        boolean isCorrect() {
            return version.file().startsWith("correct/");
        }

        /// Such as `Deadlock`.
        String found() {
            return version.result() instanceof KataResult.Failed failed ? failed.name() : "Nothing";
        }
    }

    void add(String kata, KataCheck.Version version) {
        rows.add(new Row(kata, version));
    }

    /// How many explorations gave the right verdict.
    private int right(Row row) {
        int same = row.version.same();
        return row.version.mistake().isEmpty() ? same : runs - same;
    }

    private String share(List<Row> some) {
        int right = some.stream().mapToInt(this::right).sum();
        return right + " of " + some.size() * runs;
    }

    private static String slowest(List<Row> some) {
        Duration slowest = some.stream()
                .map(row -> row.version.cpu())
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
        return "%.1f s".formatted(slowest.toMillis() / 1000.0);
    }

    private Map<String, List<Row>> grouped(boolean correct, Function<Row, String> key) {
        return rows.stream()
                .filter(row -> row.isCorrect() == correct)
                .collect(Collectors.groupingBy(key, TreeMap::new, Collectors.toList()));
    }

    @Override
    public String toString() {
        var text = new StringBuilder();
        text.append("| what the candidate reads | broken versions | found | slowest |\n");
        text.append("|---|--:|--:|--:|\n");
        grouped(false, Row::found)
                .forEach((name, some) -> text.append(
                        "| %s | %d | %s | %s |%n".formatted(name, some.size(), share(some), slowest(some))));
        text.append("\n| kata | broken ones found | correct ones passed | slowest |\n");
        text.append("|---|--:|--:|--:|\n");
        Map<String, List<Row>> correct = grouped(true, Row::kata);
        grouped(false, Row::kata).forEach((kata, broken) -> {
            List<Row> passed = correct.getOrDefault(kata, List.of());
            var all = new ArrayList<>(broken);
            all.addAll(passed);
            text.append("| %s | %s | %s | %s |%n".formatted(kata, share(broken), share(passed), slowest(all)));
        });
        return text.toString();
    }
}
