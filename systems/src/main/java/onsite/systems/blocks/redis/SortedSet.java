package onsite.systems.blocks.redis;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Members ordered by score, for leaderboards and sliding windows.
///
/// A hash map finds the score of a member, and a tree keeps the order: O(log n) for each change. A
/// rank costs O(rank), because a `TreeSet` can't count what is left of an element. Redis can: its
/// skip list stores in each link how many members that link jumps over.
final class SortedSet implements CollectionValue {
    record Member(String name, double score) implements Comparable<Member> {
        private static final Comparator<Member> ORDER =
                Comparator.comparingDouble(Member::score).thenComparing(Member::name);

        @Override
        public int compareTo(Member other) {
            return ORDER.compare(this, other);
        }
    }

    /// The approximate JVM overhead per member.
    private static final int OVERHEAD_BYTES = 170;

    private final Map<String, Double> scores = new HashMap<>();
    private final NavigableSet<Member> ranking = new TreeSet<>();
    private long bytes;

    Optional<Member> find(String name) {
        return Optional.ofNullable(scores.get(name)).map(score -> new Member(name, score));
    }

    void put(Member member) {
        remove(member.name());
        scores.put(member.name(), member.score());
        ranking.add(member);
        bytes += OVERHEAD_BYTES + member.name().length();
    }

    boolean remove(String name) {
        Double score = scores.remove(name);
        if (score == null) {
            return false;
        }
        bytes -= OVERHEAD_BYTES + name.length();
        return ranking.remove(new Member(name, score));
    }

    /// The lowest score comes first. Members with equal scores are in alphabetical order.
    NavigableSet<Member> ranking() {
        return ranking;
    }

    @Override
    public long bytes() {
        return bytes;
    }

    @Override
    public int size() {
        return scores.size();
    }

    @Override
    public String type() {
        return "zset";
    }

    @Override
    public Stream<String> recreate(String key) {
        return Stream.concat(
                Stream.of("ZADD", key),
                ranking.stream().flatMap(each -> Stream.of(RedisNumbers.text(each.score), each.name)));
    }
}
