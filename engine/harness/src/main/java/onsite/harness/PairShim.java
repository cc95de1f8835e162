package onsite.harness;

import java.util.regex.Pattern;

/// The source of `javafx.util.Pair`, which other sites provide but the JDK doesn't. It's compiled together with
/// solutions that use it.
final class PairShim {
    static final String FILE = "Pair.java";

    static final String SOURCE = """
            package javafx.util;

            public class Pair<K, V> implements java.io.Serializable {
                private final K key;
                private final V value;

                public Pair(K key, V value) {
                    this.key = key;
                    this.value = value;
                }

                public K getKey() {
                    return key;
                }

                public V getValue() {
                    return value;
                }

                @Override
                public String toString() {
                    return key + "=" + value;
                }

                @Override
                public int hashCode() {
                    return 31 * java.util.Objects.hashCode(key) + java.util.Objects.hashCode(value);
                }

                @Override
                public boolean equals(Object other) {
                    return other instanceof Pair<?, ?> pair
                            && java.util.Objects.equals(key, pair.key)
                            && java.util.Objects.equals(value, pair.value);
                }
            }
            """;

    private static final Pattern USED = Pattern.compile("\\bPair\\b");
    private static final Pattern DECLARED = Pattern.compile("\\b(?:class|record|interface|enum)\\s+Pair\\b");

    private PairShim() {}

    /// Whether a source uses a class `Pair` that it doesn't declare.
    static boolean isMissing(String source) {
        if (!source.contains("Pair")) {
            return false;
        }
        String bare = SourceBlanker.java(source);
        return USED.matcher(bare).find() && !DECLARED.matcher(bare).find();
    }
}
