package onsite.incident.drill;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import onsite.catalog.text.ErrorText;
import onsite.catalog.yaml.YamlValue;

/// Parses events and clues: the parts of a drill's file whose keys come from an enum.
final class DrillEventAndClueParser {
    private static final int AMOUNT_MAX = 999_999;

    private final Map<String, YamlValue> values;

    private DrillEventAndClueParser(YamlValue mapping, Stream<String> some, Stream<String> more) {
        values = mapping.entries(Stream.concat(some, more).toList()).orElse(Map.of());
    }

    private Optional<String> text(String key) {
        return Optional.ofNullable(values.get(key)).flatMap(YamlValue::text);
    }

    private <T> Optional<T> parsed(String key, Function<String, T> parse) {
        return text(key).flatMap(text -> Objects.requireNonNull(values.get(key)).built(() -> parse.apply(text)));
    }

    private Optional<Integer> number(String key, String unit) {
        return parsed(key, text -> DrillValueParser.number(text, unit, AMOUNT_MAX));
    }

    /// Whether the key is present. Reports an error unless its value is `word`.
    private boolean says(String key, String word) {
        if (text(key).filter(text -> !text.equals(word)).isPresent()) {
            Objects.requireNonNull(values.get(key)).mustBe(word);
        }
        return values.containsKey(key);
    }

    static Optional<ScriptedEvent> event(YamlValue value) {
        var form = new DrillEventAndClueParser(
                value,
                Stream.of("at", "what", "by", "do", "job", "certificate"),
                Stream.of(EnvironmentParameter.values()).map(EnvironmentParameter::id));
        var dials = new EnumMap<EnvironmentParameter, Integer>(EnvironmentParameter.class);
        for (EnvironmentParameter dial : EnvironmentParameter.values()) {
            form.parsed(dial.id(), dial::parse).ifPresent(number -> dials.put(dial, number));
        }
        if (!form.values.containsKey("at")) {
            value.mistake("at is missing: write at: 10s");
        }
        if (form.values.containsKey("by") && !form.values.containsKey("what")) {
            value.mistake("what is missing: say what this colleague did");
        }
        return form.parsed("at", DrillFile::seconds)
                .map(at -> new ScriptedEvent(
                        at,
                        form.text("what").orElse(""),
                        form.text("by"),
                        dials,
                        form.parsed("do", OperatorAction::parse),
                        Optional.ofNullable(form.values.get("job")).flatMap(DrillEventAndClueParser::job),
                        form.says("certificate", "expires")));
    }

    private static Optional<ScriptedEvent.Job> job(YamlValue value) {
        var form = new DrillEventAndClueParser(value, Stream.of("name", "sql"), Stream.of("times", "transaction"));
        if (!form.values.containsKey("sql")) {
            value.mistake("sql is missing: write the statement that the job runs");
        }
        return value.built(() -> new ScriptedEvent.Job(
                form.text("name").orElse(""),
                form.text("sql").orElse(""),
                form.number("times", "").orElse(1),
                form.says("transaction", "true")));
    }

    static Optional<EvidencePattern> clue(YamlValue value) {
        List<Evidence.Kind> kinds = List.of(Evidence.Kind.values());
        var form = new DrillEventAndClueParser(
                value, kinds.stream().map(Evidence.Kind::id), Stream.of("of", "atLeast", "slowerThan", "query"));
        List<Evidence.Kind> named = kinds.stream()
                .filter(kind -> form.values.containsKey(kind.id()))
                .toList();
        if (named.size() != 1) {
            value.mistake("a clue has exactly one of "
                    + ErrorText.either(kinds.stream().map(Evidence.Kind::id).toList()));
            return Optional.empty();
        }
        Evidence.Kind kind = named.getFirst();
        if ((kind == Evidence.Kind.SQL || kind == Evidence.Kind.PLAN) && !form.values.containsKey("query")) {
            value.mistake("query is missing: write a statement that shows this");
        }
        return Optional.of(new EvidencePattern(
                kind,
                form.text(kind.id()).orElse(""),
                form.text("of").orElse(""),
                form.number("atLeast", "").orElse(0),
                form.number("slowerThan", "ms").orElse(0),
                form.text("query")));
    }
}
