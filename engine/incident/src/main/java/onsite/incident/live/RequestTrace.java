package onsite.incident.live;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import onsite.incident.drill.Evidence;

/// The distributed trace of one request.
///
/// @param spans each before its children; never empty
public record RequestTrace(String id, List<Span> spans) {
    public RequestTrace {
        spans = List.copyOf(spans);
    }

    /// @param name such as `call payments`; for a query, its SQL
    /// @param depth 0 for the request itself
    /// @param startMillis relative to the start of the trace
    /// @param error such as `SocketTimeoutException` or `500`; empty on success
    /// @param attributes all other fields, such as `http.response.status_code`
    public record Span(
            String name,
            String server,
            int depth,
            double startMillis,
            double millis,
            boolean isQuery,
            String error,
            Map<String, String> attributes) {
        public Span {
            attributes = Collections.unmodifiableMap(new TreeMap<>(attributes));
        }
    }

    /// Returns the time until the last span ended.
    public double millis() {
        return spans.stream()
                .mapToDouble(span -> span.startMillis() + span.millis())
                .max()
                .orElse(0);
    }

    public Evidence evidence() {
        var facts = new LinkedHashMap<String, Evidence.Fact>();
        for (Span span : spans) {
            String text = (span.server().replaceFirst("-\\d$", "") + " " + span.name() + " " + span.error()).strip();
            facts.merge(
                    text,
                    new Evidence.Fact(text, 1, span.millis()),
                    (a, b) -> new Evidence.Fact(text, a.amount() + 1, a.millis() + b.millis()));
        }
        String title =
                "A trace of %s that took %d ms".formatted(spans.getFirst().name(), Math.round(millis()));
        return new Evidence(Evidence.Kind.TRACE, "", id, title, List.copyOf(facts.values()));
    }

    /// Builds the span tree. Spans whose parent hasn't finished, and so is missing, go under the first span.
    ///
    /// @param lines this trace's lines, at least one of them a span
    static RequestTrace of(String id, List<TelemetryLine> lines) {
        List<TelemetryLine> left = new ArrayList<>(lines.stream()
                .filter(TelemetryLine::isSpan)
                .sorted(Comparator.comparingLong(TelemetryLine::epochMillis))
                .toList());
        long start = left.getFirst().epochMillis();
        var spans = new ArrayList<Span>();
        while (!left.isEmpty()) {
            Set<String> ids = left.stream().map(line -> line.text("span_id")).collect(Collectors.toSet());
            TelemetryLine top = left.stream()
                    .filter(line -> !ids.contains(line.text("parent_id")))
                    .findFirst()
                    .orElse(left.getFirst());
            add(top, spans.isEmpty() ? 0 : 1, start, left, spans);
        }
        return new RequestTrace(id, spans);
    }

    private static void add(TelemetryLine line, int depth, long start, List<TelemetryLine> left, List<Span> spans) {
        if (!left.remove(line)) {
            return;
        }
        String query = line.text("db.query.text");
        String error =
                line.status() >= 400 && line.status() != 402 ? String.valueOf(line.status()) : line.text("error.type");
        spans.add(new Span(
                query.isEmpty() ? line.text("span") : query,
                line.server(),
                depth,
                line.epochMillis() - start,
                line.millis(),
                !query.isEmpty(),
                error,
                line.attributes()));
        for (TelemetryLine child : left.stream()
                .filter(each -> each.text("parent_id").equals(line.text("span_id")))
                .toList()) {
            add(child, depth + 1, start, left, spans);
        }
    }
}
