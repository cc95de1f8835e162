package onsite.localmodels.speech;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/// A time interval, in milliseconds.
public record TimeRange(long from, long to) {
    public TimeRange {
        if (from < 0 || to < from) {
            throw new IllegalArgumentException("a stretch of time can't go from " + from + " to " + to);
        }
    }

    public long length() {
        return to - from;
    }

    public TimeRange plus(long millis) {
        return new TimeRange(from + millis, to + millis);
    }

    public boolean contains(long at) {
        return from <= at && at <= to;
    }

    /// The parts of other spans that are inside this one.
    public List<TimeRange> clip(List<TimeRange> others) {
        return others.stream()
                .filter(other -> other.to > from && other.from < to)
                .map(other -> new TimeRange(Math.max(from, other.from), Math.min(to, other.to)))
                .toList();
    }

    /// The parts of this span that none of the others covers, in order.
    public List<TimeRange> without(List<TimeRange> others) {
        List<TimeRange> rest = new ArrayList<>();
        long at = from;
        for (TimeRange other : joined(clip(others), 0)) {
            if (other.from > at) {
                rest.add(new TimeRange(at, other.from));
            }
            at = other.to;
        }
        if (at < to) {
            rest.add(new TimeRange(at, to));
        }
        return rest;
    }

    /// Sorts intervals, and merges those that are at most `gap` apart.
    public static List<TimeRange> joined(Collection<TimeRange> spans, long gap) {
        List<TimeRange> joined = new ArrayList<>();
        for (TimeRange span :
                spans.stream().sorted(Comparator.comparingLong(TimeRange::from)).toList()) {
            if (!joined.isEmpty() && span.from - joined.getLast().to <= gap) {
                TimeRange last = joined.removeLast();
                joined.add(new TimeRange(last.from, Math.max(last.to, span.to)));
            } else {
                joined.add(span);
            }
        }
        return joined;
    }

    public static long total(List<TimeRange> spans) {
        return spans.stream().mapToLong(TimeRange::length).sum();
    }
}
