package onsite.design;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Tells gibberish from a real answer, however short or wrong. When in doubt, it's an answer.
final class GibberishDetector {
    private static final Pattern WORD = Pattern.compile("\\p{L}+");
    private static final Pattern CLAUSE = Pattern.compile("[.,;:!?()/+=>\\n]|\\s-\\s");
    private static final Pattern MASHED =
            Pattern.compile(".*(asdf|sdfg|dfgh|fghj|ghjk|hjkl|qwer|uiop|zxcv|xcvb|[b-df-hj-np-tv-xz]{6}).*"
                    + "|(.)\\2{3,}|lorem|ipsum|dolor|blah?");

    /// Stop words: articles, pronouns, prepositions and the like.
    private static final Set<String> STOP_WORDS = Set.copyOf(words("""
                            a an the i we you it its they them their my our this that these those
                            is are was be been do does don doesn have has can could will would should
                            must may of to in on at by for from with without per as into over up out
                            and or but so if then than when because not no yes only each every all
                            any both one two how what which why who where there
                            """));

    /// Common system design vocabulary.
    private static final String JARGON = """
            ack adaptive append async atomic availability backoff backpressure batch bitrate bloom
            bottleneck breaker broker bucket buffer cas cassandra cdn checkpoint circuit clock cluster
            coalesce commit compare conditional consensus consistency constraint counter crdt db dedup
            dunno durability dynamo elasticsearch election etcd eventual experiment exponential
            failover fanout flight geohash grpc guid hash heartbeat hedge http id idempotent idk incr
            index insert inverted jitter kafka key lamport latency leader lease lock log lru lua memcached
            merge mongo monotonic mutex mysql nosql offset ok okay optimistic partition pass paxos
            pessimistic postgres primary qps quadtree queue quorum race raft random range redis region
            replica retry ring rps salt sequence shard single skip sliding snowflake sorry spof sql
            stampede stream swap throughput thundering timeout timestamp token transaction trie ttl
            ulid unique upsert uuid vector version virtual websocket window zookeeper
            """;

    /// Words that share a prefix of this length count as the same word.
    private static final int STEM = 5;

    /// A question with this many words and no [#STOP_WORDS] is a list of keywords.
    private static final int KEYWORDS = 8;

    /// An answer with fewer words may just be terse.
    private static final int WORDS_MIN = 14;

    private final Set<String> known = new HashSet<>();

    /// Filler words repeated in earlier questions.
    private final Set<String> padding = new HashSet<>();

    GibberishDetector(DesignInterview interview) {
        Stream.of(
                        Stream.of(JARGON, interview.problem()),
                        STOP_WORDS.stream(),
                        interview.facts().stream().flatMap(fact -> fact.asks().stream()),
                        interview.facts().stream().map(HiddenRequirement::answer),
                        interview.deepDives().stream().map(it -> it.ask() + " " + it.strong()),
                        interview.tradeOffs().stream())
                .flatMap(texts -> texts)
                .forEach(text -> words(text).forEach(word -> known.add(stem(word))));
    }

    boolean isAnswer(String text) {
        List<String> words = words(text);
        long mashed =
                words.stream().filter(word -> MASHED.matcher(word).matches()).count();
        boolean isMashed = mashed > 0 && 2 * mashed >= words.size();
        boolean isForeign =
                words.stream().allMatch(this::isStray) && clauses(text).anyMatch(clause -> clause.size() >= 3);
        return !isMashed
                && !isForeign
                && repeated(text).isEmpty()
                && clauses(text).noneMatch(this::isKeywordStuffing);
    }

    /// Detects keyword stuffing: a long run of technical terms with almost no stop words.
    private boolean isKeywordStuffing(List<String> clause) {
        long terms = clause.stream().filter(word -> known.contains(stem(word))).count();
        return clause.size() >= WORDS_MIN && 7 * countStopWords(clause) < clause.size() && 2 * terms > clause.size();
    }

    /// Whether a long answer only shuffles the words of its question.
    static boolean echoes(String question, String answer) {
        List<String> asked =
                words(question).stream().map(GibberishDetector::stem).toList();
        List<String> words = words(answer);
        return words.size() >= WORDS_MIN
                && words.stream().noneMatch(word -> word.matches("yes|no|not"))
                && answer.chars().noneMatch(Character::isDigit)
                && words.stream().allMatch(word -> STOP_WORDS.contains(word) || asked.contains(stem(word)));
    }

    /// Stricter than [#isAnswer], because a rejected question can be asked again at no cost.
    boolean isQuestion(String text) {
        padding.addAll(repeated(text));
        return isAnswer(text)
                && Collections.disjoint(padding, words(text))
                && clauses(text).noneMatch(it -> it.size() >= KEYWORDS && countStopWords(it) == 0);
    }

    /// Returns the unknown words that repeat within a clause that has few stop words.
    private List<String> repeated(String text) {
        return clauses(text)
                .filter(clause -> 5 * countStopWords(clause) < clause.size())
                .flatMap(clause -> clause.stream().filter(word -> Collections.frequency(clause, word) > 1))
                .filter(this::isStray)
                .toList();
    }

    private boolean isStray(String word) {
        return word.matches("[a-z]{3,}") && !known.contains(stem(word));
    }

    private static long countStopWords(List<String> words) {
        return words.stream().filter(STOP_WORDS::contains).count();
    }

    private static String stem(String word) {
        String singular = word.replaceFirst("(?<=..)s$|(?<=...)(ing|ed)$", "");
        return singular.substring(0, Math.min(STEM, singular.length()));
    }

    private static Stream<List<String>> clauses(String text) {
        return CLAUSE.splitAsStream(text).map(GibberishDetector::words);
    }

    private static List<String> words(String text) {
        return WORD.matcher(text.toLowerCase(Locale.ROOT))
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
