package onsite.catalog.yaml;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import onsite.catalog.text.ErrorText;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/// A YAML node with its line. Each accessor returns the value in the requested form, or reports an error.
public final class YamlValue {
    private static final int LISTED_MAX = 12;

    private final @Nullable Node node;
    private final String name;
    private final ErrorSink mistakes;

    /// @param node null for an empty file
    /// @param name for messages, such as `element 2 of hints`
    YamlValue(@Nullable Node node, String name, ErrorSink mistakes) {
        this.node = node;
        this.name = name;
        this.mistakes = mistakes;
    }

    /// 1-based; 0 for an empty file.
    public int line() {
        return node == null ? 0 : node.getStartMark().getLine() + 1;
    }

    public void mistake(String sentence) {
        mistakes.at(line(), sentence);
    }

    /// Reports that this value has the wrong type or format.
    ///
    /// @param form the expected one, such as `a whole number`
    public void mustBe(String form) {
        mustBe(form, "");
    }

    /// @param hint ends the sentence; may be empty
    void mustBe(String form, String hint) {
        String found = toString();
        mistake(
                found.isEmpty()
                        ? name + " is empty: write " + form
                        : name + " must be " + form + ", not " + found + hint);
    }

    public boolean isMapping() {
        return node instanceof MappingNode;
    }

    public boolean isList() {
        return node instanceof SequenceNode;
    }

    /// Reports a reference to something that doesn't exist.
    ///
    /// @param what the kind of thing it should refer to, such as `theme`
    public void unknown(String word, Collection<String> known, String what) {
        String choices = known.size() > LISTED_MAX
                ? ": add it first, or remove it here"
                : ": use " + ErrorText.either(List.copyOf(known));
        String advice = ErrorText.nearest(word, known)
                .map(near -> ": did you mean " + near + "?")
                .orElse(choices);
        mistake("there is no " + what + " " + ErrorText.quoted(word) + advice);
    }

    /// Runs a factory, and reports its validation error at this value's line.
    ///
    /// @param build throws an `IllegalArgumentException` whose message says what to write instead
    public <T> Optional<T> built(Supplier<? extends T> build) {
        try {
            return Optional.of(build.get());
        } catch (IllegalArgumentException e) {
            mistake(String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    /// Whether this is YAML null: a key without a value, or an empty file.
    public boolean isNothing() {
        return node == null || node.getTag().equals(Tag.NULL);
    }

    /// The string, without trailing newlines. Numbers and words such as `yes` count as strings; a blank string is
    /// an error.
    public Optional<String> text() {
        Optional<String> stripped = emptiableText();
        if (stripped.filter(String::isEmpty).isPresent()) {
            mustBe("text");
            return Optional.empty();
        }
        return node instanceof ScalarNode scalar && stripped.isPresent()
                ? Optional.of(withoutLineFeeds(scalar.getValue()))
                : Optional.empty();
    }

    private static String withoutLineFeeds(String text) {
        int end = text.length();
        while (text.charAt(end - 1) == '\n') {
            end--;
        }
        return text.substring(0, end);
    }

    /// The stripped string; empty if this isn't a scalar. Reports no error.
    Optional<String> word() {
        return node instanceof ScalarNode scalar && Tag.standardTags.contains(node.getTag())
                ? Optional.of(scalar.getValue().strip())
                : Optional.empty();
    }

    /// Stripped text, which may be empty.
    public Optional<String> emptiableText() {
        if (isNothing()) {
            return Optional.of("");
        }
        if (!hasPlainTag(node)) {
            return Optional.empty();
        }
        if (node instanceof ScalarNode scalar) {
            return Optional.of(scalar.getValue().strip());
        }
        mustBe("text", isMapping() ? "; put text that contains a colon in quotes" : "");
        return Optional.empty();
    }

    /// Parses YAML's spellings of true and false, ignoring case.
    public static Optional<Boolean> truthOf(String word) {
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on" -> Optional.of(true);
            case "false", "no", "off" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    /// The elements of a list; an empty list is an error.
    public Optional<List<YamlValue>> list() {
        Optional<List<YamlValue>> list = emptiableList();
        if (list.filter(List::isEmpty).isPresent()) {
            mistake(name + " is an empty list: write at least one element");
            return Optional.empty();
        }
        return list;
    }

    /// The elements of a list, which may be empty.
    public Optional<List<YamlValue>> emptiableList() {
        if (!hasPlainTag(node)) {
            return Optional.empty();
        }
        if (!(node instanceof SequenceNode sequence)) {
            mustBe("a list");
            return Optional.empty();
        }
        List<YamlValue> values = new ArrayList<>();
        for (Node each : sequence.getValue()) {
            values.add(new YamlValue(each, "element " + (values.size() + 1) + " of " + name, mistakes));
        }
        return Optional.of(values);
    }

    /// The elements of a list, which may be empty, or this value if it isn't a list.
    public List<YamlValue> elements() {
        return isList() ? emptiableList().orElse(List.of()) : List.of(this);
    }

    /// The entries of a mapping; none for YAML null. A duplicate key is an error.
    public Optional<Map<String, YamlValue>> entries() {
        return entries(List.of());
    }

    /// @param known the allowed keys; empty to allow any
    public Optional<Map<String, YamlValue>> entries(List<String> known) {
        if (isNothing() && known.isEmpty()) {
            return Optional.of(Map.of());
        }
        if (!hasPlainTag(node)) {
            return Optional.empty();
        }
        if (!(node instanceof MappingNode mapping)) {
            mustBe("a mapping" + (known.isEmpty() ? "" : " such as " + known.getFirst() + ": …"));
            return Optional.empty();
        }
        Map<String, YamlValue> values = new LinkedHashMap<>();
        for (NodeTuple entry : mapping.getValue()) {
            var key = new YamlValue(entry.getKeyNode(), "a key", mistakes);
            if (!(entry.getKeyNode() instanceof ScalarNode scalar)) {
                key.mustBe("a word");
                continue;
            }
            String word = scalar.getValue();
            if (!known.isEmpty() && !known.contains(word)) {
                key.mistake(unknown(word, known));
            } else if (values.put(word, new YamlValue(entry.getValueNode(), word, mistakes)) != null) {
                key.mistake(word + " appears twice: remove one");
            }
        }
        return Optional.of(values);
    }

    private String unknown(String key, List<String> known) {
        return ErrorText.quoted(key)
                + " is not a key of "
                + name
                + ErrorText.nearest(key, known)
                        .map(near -> ": did you mean " + near + "?")
                        .orElse(": use " + String.join(", ", known));
    }

    /// The element with this text if this is a list that has one, or else this value itself.
    YamlValue element(String text) {
        return node instanceof SequenceNode sequence
                ? sequence.getValue().stream()
                        .filter(each ->
                                each instanceof ScalarNode s && s.getValue().equals(text))
                        .map(each -> new YamlValue(each, name, mistakes))
                        .findFirst()
                        .orElse(this)
                : this;
    }

    private boolean hasPlainTag(@Nullable Node tagged) {
        if (tagged == null || Tag.standardTags.contains(tagged.getTag())) {
            return true;
        }
        mistake("%s has the tag %s: tags are not allowed, remove it"
                .formatted(name, ErrorText.quoted(tagged.getTag().getValue())));
        return false;
    }

    /// Describes the value for error messages.
    @Override
    public String toString() {
        return switch (node) {
            case MappingNode mapping -> "a mapping";
            case SequenceNode sequence -> "a list";
            case ScalarNode scalar when !scalar.getValue().isBlank() -> ErrorText.quoted(scalar.getValue());
            case null, default -> "";
        };
    }
}
