package onsite.simulation.design;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import onsite.catalog.text.ErrorText;
import onsite.catalog.yaml.YamlValue;

/// Typed access to one YAML mapping. An invalid value is reported, and then treated as missing.
record YamlMapping(Map<String, YamlValue> values) {
    /// @param known all keys that may occur, separated by spaces
    static YamlMapping of(YamlValue value, String known) {
        return new YamlMapping(value.entries(List.of(known.split(" "))).orElse(Map.of()));
    }

    Optional<YamlValue> at(String key) {
        return Optional.ofNullable(values.get(key)).filter(value -> !value.isNothing());
    }

    boolean has(String key) {
        return at(key).isPresent();
    }

    /// Reports a key that makes no sense here.
    void refuse(String key, String sentence) {
        at(key).ifPresent(value -> value.mistake(sentence));
    }

    /// @param read throws an `IllegalArgumentException` whose message says what to write instead
    <T> Optional<T> read(String key, Function<String, T> read) {
        return at(key).flatMap(value -> value.text()
                .map(text -> text.replaceAll("\\p{Zs}", " ").strip())
                .flatMap(text -> value.built(() -> read.apply(text))));
    }

    <T> T read(String key, T usual, Function<String, T> read) {
        return read(key, read).orElse(usual);
    }

    boolean flag(String key, boolean usual) {
        return read(
                key,
                usual,
                text -> YamlValue.truthOf(text)
                        .orElseThrow(() -> new IllegalArgumentException(
                                key + " must be true or false, not " + ErrorText.quoted(text))));
    }

    int whole(String key, int usual, int least, int most) {
        return read(key, usual, text -> UnitParser.whole(text, least, most));
    }

    double seconds(String key, double usual) {
        return read(key, usual, UnitParser::seconds);
    }

    /// The elements of a list; a single value counts as a list of one.
    List<YamlValue> list(String key) {
        return at(key).map(YamlValue::elements).orElse(List.of());
    }

    /// Reads a list of names, and reports unknown ones.
    Set<String> words(String key, Set<String> known, String what) {
        return list(key).stream()
                .flatMap(value -> known(value, known, what).stream())
                .collect(Collectors.toSet());
    }

    /// Reads a name, and reports it if it's unknown.
    static Optional<String> known(YamlValue value, Set<String> known, String what) {
        Optional<String> word = value.text();
        if (word.isPresent() && !known.contains(word.get())) {
            value.unknown(word.get(), known, what);
            return Optional.empty();
        }
        return word;
    }
}
