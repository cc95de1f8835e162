package onsite.kattis;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import onsite.catalog.text.ErrorText;
import onsite.catalog.yaml.YamlFile;
import onsite.catalog.yaml.YamlValue;

/// The settings in one YAML file, or in one mapping within it.
///
/// @param file its path in the package
record YamlSettings(String file, Map<String, YamlValue> values, PackageDiagnostics findings) {

    static YamlSettings empty(String file, PackageDiagnostics findings) {
        return new YamlSettings(file, Map.of(), findings);
    }

    /// Empty settings if the file doesn't exist.
    static YamlSettings read(PackageFolder tree, String file, PackageConstants constants, PackageDiagnostics findings) {
        if (!tree.has(file)) {
            return empty(file, findings);
        }
        try {
            String text = constants.in(tree.text(file));
            return new YamlSettings(
                    file,
                    YamlFile.read(text, "the file", List.of(), findings.in(file))
                            .orElse(Map.of()),
                    findings);
        } catch (UnusablePackageException e) {
            findings.block(file, e);
            return empty(file, findings);
        }
    }

    /// Blocks on unknown keys, whose author expects grading that wouldn't happen here.
    void requireKnown(Set<String> keys, String of) {
        unknown(keys).keySet().forEach(key -> refuse(key, of));
    }

    /// For files in which most keys don't affect verdicts: blocks only on unknown keys that resemble a `deciding`
    /// one, and reports the others as format violations.
    void requireKnown(Set<String> keys, String of, Set<String> deciding) {
        unknown(keys).forEach((key, value) -> {
            if (deciding.stream().anyMatch(each -> ErrorText.isTypoOf(key, each))) {
                refuse(key, of);
            } else {
                findings.fault(value, file, key + " is not a key of " + of + ": leave it out");
            }
        });
    }

    private Map<String, YamlValue> unknown(Set<String> keys) {
        var unknown = new LinkedHashMap<>(values);
        unknown.keySet().removeAll(keys);
        return unknown;
    }

    private void refuse(String key, String of) {
        block(
                key,
                key
                        + " is not a key of "
                        + of
                        + " in this version of the format, and could change a verdict: correct it or"
                        + " leave it out");
    }

    /// Records an error that prevents judging, at the line of a key.
    void block(String key, String sentence) {
        findings.block(file, get(key).map(YamlValue::line).orElse(0), sentence);
    }

    boolean has(String key) {
        return values.containsKey(key);
    }

    Optional<YamlValue> get(String key) {
        return Optional.ofNullable(values.get(key));
    }

    Optional<String> text(String key) {
        return get(key).flatMap(YamlValue::emptiableText).filter(text -> !text.isEmpty());
    }

    YamlSettings mapping(String key) {
        return get(key).flatMap(YamlValue::entries)
                .map(entries -> new YamlSettings(file, entries, findings))
                .orElseGet(() -> empty(file, findings));
    }

    /// Reads a string or a list of strings as a list.
    List<String> texts(String key) {
        return get(key).map(YamlSettings::textsOf).orElse(List.of());
    }

    static List<String> textsOf(YamlValue value) {
        if (!value.isList()) {
            return value.emptiableText()
                    .filter(text -> !text.isEmpty())
                    .map(List::of)
                    .orElse(List.of());
        }
        var texts = new ArrayList<String>();
        for (YamlValue each : value.emptiableList().orElse(List.of())) {
            each.emptiableText().ifPresent(texts::add);
        }
        return texts;
    }

    /// Reads a number of at least `min`. Returns the fallback if it's missing or invalid; an invalid one also
    /// blocks.
    double number(String key, double min, double fallback) {
        Optional<String> text = text(key);
        if (text.isEmpty()) {
            return fallback;
        }
        Optional<Double> number = DecimalNumbers.parse(text.get());
        if (number.isEmpty() || number.get() < min || number.get() > 1e12) {
            block(key, key + " is '" + text.get() + "': write a number of at least " + DecimalNumbers.shown(min));
            return fallback;
        }
        return number.get();
    }
}
