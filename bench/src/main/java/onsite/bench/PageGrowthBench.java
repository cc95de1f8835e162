package onsite.bench;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/// Times the daily pages of one server, right after a card was graded and once more without a change.
final class PageGrowthBench {
    /// The usual amount of data.
    static final int CARDS = 2_000;

    static final int PROBLEMS = 300;

    /// One in 15 cards has the word `heap`, and none has `two sum`.
    private static final List<String> PAGES =
            List.of("/today", "/practice/card", "/progress", "/search?q=heap", "/search?q=two+sum", "/problems");
    private static final int ROUNDS = 40;
    private static final double RATIO_MAX = 2;

    private final OnsiteServer onsite;
    private final Map<String, Samples> times = new LinkedHashMap<>();
    private final Map<String, Integer> bytes = new HashMap<>();
    private int graded;

    PageGrowthBench(OnsiteServer onsite) {
        this.onsite = onsite;
    }

    /// Measures at least one round, and drops the first half, in which the JVM warms up.
    void run(Deadline deadline) throws IOException, InterruptedException {
        for (int round = 0; round < ROUNDS && !deadline.isOver(); round++) {
            if (round == ROUNDS / 2) {
                times.clear();
            }
            for (String page : PAGES) {
                grade();
                visit("`" + page + "` after a grade", page, System.nanoTime());
                visit("`" + page + "` unchanged", page, System.nanoTime());
            }
            long began = System.nanoTime();
            grade();
            visit("a grade and the next card", "/review", began);
        }
    }

    private void grade() throws IOException, InterruptedException {
        String seen = String.valueOf(GeneratedJournal.REVIEWS_A_CARD);
        onsite.form("/review", Map.of("card", GeneratedJournal.cardId(graded++), "rating", "3", "seen", seen));
    }

    private void visit(String row, String page, long began) throws IOException, InterruptedException {
        String html = onsite.get(page);
        times.computeIfAbsent(row, _ -> new Samples()).addSince(began);
        bytes.put(row, html.getBytes(StandardCharsets.UTF_8).length);
    }

    /// The medians and page sizes side by side, in Markdown.
    static String table(PageGrowthBench usual, PageGrowthBench large) {
        var table =
                new StringBuilder("| what | usual data | ten times | ratio | at most 2 | usual size | ten times |\n");
        table.append("|---|---|---|---|---|---|---|\n");
        usual.times.forEach((row, samples) -> {
            double largeMillis = Objects.requireNonNull(large.times.get(row)).median();
            double ratio = largeMillis / samples.median();
            table.append(String.format(
                    Locale.ROOT,
                    "| %s | %.1f ms | %.1f ms | %.1f | %s | %d KB | %d KB |%n",
                    row,
                    samples.median(),
                    largeMillis,
                    ratio,
                    ratio <= RATIO_MAX ? "held" : "missed",
                    usual.kilobytes(row),
                    large.kilobytes(row)));
        });
        return table.toString();
    }

    private int kilobytes(String row) {
        return bytes.getOrDefault(row, 0) / 1000;
    }
}
