package onsite.migrations.advice;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import onsite.migrations.advice.Weakness.Scene;
import onsite.migrations.advice.Weakness.Weight;

/// A model's advice about a round, as it was stored.
public record Coaching(
        String summary,
        Optional<Strength> strength,
        List<Point> points,
        List<Rewrite> rewrites,
        Reading.Reader author) {
    static final int SHOWN_MAX = 3;

    /// @param finding the [Weakness#key] of what Onsite had found, if the model chose that
    public record Point(
            String habit,
            String finding,
            Optional<Timeline.Moment> moment,
            List<Excerpt> excerpts,
            String title,
            String what,
            String why,
            String better,
            String drill) {}

    public record Strength(Excerpt excerpt, String what) {}

    /// A story in a better order.
    public record Rewrite(int item, List<Piece> pieces) {}

    /// @param text the candidate's own words, or the question about a gap
    public record Piece(String text, boolean gap) {}

    /// The few weaknesses that a debrief showed: by weight, and one for each habit and quote. A model chose instead,
    /// but it couldn't hide the reason for a no, or call a round with a major weakness flawless.
    ///
    /// @param found of equal weights, the earlier one wins
    public static List<Weakness> priorities(List<Weakness> found, Optional<Coaching> coaching) {
        List<Weakness> ranked =
                found.stream().sorted(Comparator.comparing(Weakness::weight)).toList();
        if (coaching.isEmpty()) {
            return firstOfEachHabit(ranked);
        }
        List<Weakness> chosen = new ArrayList<>();
        coaching.get().points().forEach(point -> chosen.add(merge(point, found)));
        List<Weakness> decisive =
                ranked.stream().filter(each -> each.weight() == Weight.DECISIVE).toList();
        boolean explainsNo = decisive.stream()
                .anyMatch(each -> chosen.stream().anyMatch(it -> it.habit().equals(each.habit())));
        if (!decisive.isEmpty() && !explainsNo) {
            chosen.addFirst(decisive.getFirst());
        }
        return chosen.isEmpty()
                ? firstOfEachHabit(ranked.stream()
                        .filter(each -> each.weight() != Weight.MINOR)
                        .toList())
                : chosen.stream().limit(SHOWN_MAX).toList();
    }

    /// Where the model chose one of Onsite's findings, that keeps its habit and its change to the code.
    private static Weakness merge(Point point, List<Weakness> found) {
        Optional<Weakness> same = found.stream()
                .filter(each -> each.key().equals(point.finding()))
                .findFirst();
        Scene scene = same.map(Weakness::scene)
                .filter(it -> it.fix().isPresent() || point.excerpts().isEmpty())
                .orElse(new Scene(point.moment(), point.excerpts()));
        return new Weakness(
                same.map(Weakness::habit).orElse(point.habit()),
                Weight.MAJOR,
                point.title(),
                point.what(),
                point.why(),
                point.better(),
                point.drill(),
                scene);
    }

    private static List<Weakness> firstOfEachHabit(List<Weakness> ranked) {
        List<Weakness> first = new ArrayList<>();
        for (Weakness each : ranked) {
            List<String> quoted = quotedWords(each);
            if (first.stream()
                    .noneMatch(earlier -> each.habit().equals(earlier.habit())
                            || (!quoted.isEmpty() && quoted.equals(quotedWords(earlier))))) {
                first.add(each);
            }
        }
        return first.stream().limit(SHOWN_MAX).toList();
    }

    private static List<String> quotedWords(Weakness weakness) {
        return weakness.scene().excerpts().stream()
                .filter(each ->
                        each.kind() == Timeline.Kind.CANDIDATE && !each.marked().isEmpty())
                .map(each -> each.before() + each.marked() + each.after())
                .toList();
    }
}
