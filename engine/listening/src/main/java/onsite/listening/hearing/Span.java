package onsite.listening.hearing;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/// A time interval, in milliseconds.
public record Span(long from, long to) {
    public Span {
        if (from < 0 || to < from) {
            throw new IllegalArgumentException("a stretch of time can't go from " + from + " to " + to);
        }
    }

    public long length() {
        return to - from;
    }

    public Span plus(long millis) {
        return new Span(from + millis, to + millis);
    }

    public boolean contains(long at) {
        return from <= at && at <= to;
    }

    /// The parts of other spans that are inside this one.
    public List<Span> clip(List<Span> others) {
        return others.stream()
                .filter(other -> other.to > from && other.from < to)
                .map(other -> new Span(Math.max(from, other.from), Math.min(to, other.to)))
                .toList();
    }

    /// The parts of this span that none of the others covers, in order.
    public List<Span> without(List<Span> others) {
        List<Span> rest = new ArrayList<>();
        long at = from;
        for (Span other : joined(clip(others), 0)) {
            if (other.from > at) {
                rest.add(new Span(at, other.from));
            }
            at = other.to;
        }
        if (at < to) {
            rest.add(new Span(at, to));
        }
        return rest;
    }

    /// Sorts intervals, and merges those that are at most `gap` apart.
    public static List<Span> joined(Collection<Span> spans, long gap) {
        List<Span> joined = new ArrayList<>();
        for (Span span :
                spans.stream().sorted(Comparator.comparingLong(Span::from)).toList()) {
            if (!joined.isEmpty() && span.from - joined.getLast().to <= gap) {
                Span last = joined.removeLast();
                joined.add(new Span(last.from, Math.max(last.to, span.to)));
            } else {
                joined.add(span);
            }
        }
        return joined;
    }

    public static long total(List<Span> spans) {
        return spans.stream().mapToLong(Span::length).sum();
    }
}
