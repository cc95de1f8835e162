package onsite.systems.blocks.redis;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import onsite.systems.blocks.redis.SortedSet.Member;

/// Reads the members of a sorted set from one rank, score or name to another.
final class SortedSetRanges {
    enum By {
        RANK,
        SCORE,
        NAME
    }

    private SortedSetRanges() {}

    /// `ZRANGE key from to [BYSCORE | BYLEX] [REV] [LIMIT offset count] [WITHSCORES]`. The older
    /// commands have some of these options in their names.
    static String range(CommandCall call, By by, boolean highestFirst) {
        boolean open = call.name().equals("zrange");
        boolean withScores = false;
        long offset = 0;
        long count = -1;
        for (int i = 4; i < call.words().size(); i++) {
            String option = call.option(i);
            if (option.equals("WITHSCORES")) {
                withScores = true;
            } else if (option.equals("LIMIT") && i + 2 < call.words().size()) {
                offset = call.integer(++i);
                count = call.integer(++i);
            } else if (open && !highestFirst && option.equals("REV")) {
                highestFirst = true;
            } else if (open && by == By.RANK && option.matches("BYSCORE|BYLEX")) {
                by = option.equals("BYLEX") ? By.NAME : By.SCORE;
            } else {
                throw CommandException.syntax();
            }
        }
        if (by == By.RANK && count != -1) {
            throw new CommandException(
                    "ERR syntax error, LIMIT is only supported in combination with either BYSCORE" + " or BYLEX");
        }
        if (by == By.NAME && withScores) {
            throw new CommandException("ERR syntax error, WITHSCORES not supported in combination with BYLEX");
        }
        List<Member> found = between(call, by, highestFirst)
                .skip(by == By.RANK ? 0 : offset < 0 ? Long.MAX_VALUE : offset)
                .limit(count < 0 ? Long.MAX_VALUE : count)
                .toList();
        return withScores
                ? SortedSetCommands.withScores(call, found, true)
                : Reply.bulks(found.stream().map(Member::name).toList());
    }

    /// The members between the two words after the key.
    static Stream<Member> between(CommandCall call, By by) {
        return between(call, by, false);
    }

    private static Stream<Member> between(CommandCall call, By by, boolean highestFirst) {
        if (by == By.RANK) {
            IndexRange span = IndexRange.of(
                    call.integer(2),
                    call.integer(3),
                    SortedSetCommands.set(call).size());
            var ranking = SortedSetCommands.set(call).ranking();
            return (highestFirst ? ranking.reversed() : ranking)
                    .stream().limit(span.to()).skip(span.from());
        }
        String min = call.word(highestFirst ? 3 : 2);
        String max = call.word(highestFirst ? 2 : 3);
        Stream<Member> found = by == By.SCORE ? byScore(call, min, max) : byName(call, min, max);
        return highestFirst ? found.toList().reversed().stream() : found;
    }

    /// @param min such as `5`, `(5` for more than 5, or `-inf`
    private static Stream<Member> byScore(CommandCall call, String min, String max) {
        double from = score(min);
        double to = score(max);
        return SortedSetCommands.set(call).ranking().tailSet(new Member("", from)).stream()
                .dropWhile(member -> min.startsWith("(") && member.score() == from)
                .takeWhile(member -> max.startsWith("(") ? member.score() < to : member.score() <= to);
    }

    private static double score(String bound) {
        String number = bound.startsWith("(") ? bound.substring(1) : bound;
        return RedisNumbers.score(number, "ERR min or max is not a float");
    }

    /// Only makes sense if all scores are equal. Costs O(n).
    ///
    /// @param min such as `[a`, `(a` for after a, or `-` for the start
    private static Stream<Member> byName(CommandCall call, String min, String max) {
        Predicate<String> inside = side(min, 1).and(side(max, -1));
        return SortedSetCommands.set(call).ranking().stream().filter(member -> inside.test(member.name()));
    }

    /// @param sign 1 for the names after the bound, -1 for those before it
    private static Predicate<String> side(String bound, int sign) {
        if (bound.equals("-") || bound.equals("+")) {
            return _ -> bound.equals("-") == (sign > 0);
        }
        if (!bound.startsWith("[") && !bound.startsWith("(")) {
            throw new CommandException("ERR min or max not valid string range item");
        }
        int least = bound.startsWith("[") ? 0 : 1;
        return name -> Integer.signum(name.compareTo(bound.substring(1))) * sign >= least;
    }
}
