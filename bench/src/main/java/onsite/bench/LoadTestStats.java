package onsite.bench;

import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/// The load test's latencies, errors and counters. Thread-safe.
final class LoadTestStats {
    /// A timed interval; both ends are values of [System#nanoTime].
    ///
    /// @param what a label, such as a language
    record Span(String what, long began, long ended) {
        static Span since(String what, long began) {
            return new Span(what, began, System.nanoTime());
        }

        boolean overlaps(Span other) {
            return began < other.ended && other.began < ended;
        }
    }

    final Queue<Span> verdicts = new ConcurrentLinkedQueue<>();
    final Queue<Span> pages = new ConcurrentLinkedQueue<>();
    final Queue<Span> drafts = new ConcurrentLinkedQueue<>();

    /// Responses with the status 503.
    final Queue<Span> refusals = new ConcurrentLinkedQueue<>();

    /// Descriptions of lost or wrong data.
    final Queue<String> faults = new ConcurrentLinkedQueue<>();

    final AtomicInteger kills = new AtomicInteger();
    final AtomicInteger submissionsChecked = new AtomicInteger();
    final AtomicInteger draftsChecked = new AtomicInteger();

    static String row(String name, Queue<Span> spans, Predicate<Span> counts) {
        List<Span> chosen = spans.stream().filter(counts).toList();
        if (chosen.isEmpty()) {
            return "| " + name + " | 0 | | | |\n";
        }
        var samples = new Samples();
        chosen.forEach(span -> samples.add((span.ended() - span.began()) / 1e6));
        return String.format(
                Locale.ROOT,
                "| %s | %d | %.0f | %.0f | %.0f |\n",
                name,
                chosen.size(),
                samples.millis(0.5),
                samples.millis(0.99),
                samples.millis(1));
    }
}
