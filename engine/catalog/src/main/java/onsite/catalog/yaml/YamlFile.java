package onsite.catalog.yaml;

import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import onsite.catalog.text.ErrorText;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Node;

/// Parses YAML into nodes. Never instantiates classes that a file names.
public final class YamlFile {
    private static final int NESTING_MAX = 16;
    // The parser takes quadratic time for a single long word, so this also bounds the time.
    private static final int CHARACTERS_MAX = 1 << 17;

    private static final Pattern SYNTAX_SPACES = Pattern.compile("(?m)(?:^|(?<=[:,-]))\\p{Zs}+");
    private static final Pattern LAST_SEPARATOR = Pattern.compile("\\n---\\s*+\\z");

    private YamlFile() {}

    /// Cleans up text pasted from a web page or a document: replaces non-breaking spaces where YAML needs plain
    /// ones, and drops a trailing `---`. Preserves line numbers.
    public static String tidied(String text) {
        String spaced = hasSpecialSpace(text)
                ? SYNTAX_SPACES
                        .matcher(text)
                        .replaceAll(it -> " ".repeat(it.group().length()))
                : text;
        return spaced.contains("\n---") ? LAST_SEPARATOR.matcher(spaced).replaceFirst("\n") : spaced;
    }

    /// Few files have one, and this check is much faster than the regular expression.
    private static boolean hasSpecialSpace(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c > ' ' && Character.getType(c) == Character.SPACE_SEPARATOR) {
                return true;
            }
        }
        return false;
    }

    /// Parses a file's top-level mapping. The file may be empty.
    ///
    /// @param name the file's name in error messages, such as `an offer`
    /// @param known the allowed keys; empty to allow any
    /// @return empty if the text isn't a mapping, after reporting the error
    public static Optional<Map<String, YamlValue>> read(
            String text, String name, List<String> known, ErrorSink mistakes) {
        return read(text, name, mistakes).flatMap(file -> file.entries(file.isNothing() ? List.of() : known));
    }

    /// Parses the root value.
    ///
    /// @param name the file's name in error messages
    /// @return empty if the text isn't YAML, after reporting the error
    static Optional<YamlValue> read(String text, String name, ErrorSink mistakes) {
        if (text.length() > CHARACTERS_MAX) {
            mistakes.at(
                    0,
                    "the file has %s characters, and at most %s are allowed: shorten it"
                            .formatted(text.length(), CHARACTERS_MAX));
            return Optional.empty();
        }
        try {
            Node root = new Yaml(new SafeConstructor(options())).compose(new StringReader(tidied(text)));
            return Optional.of(new YamlValue(root, name, mistakes));
        } catch (MarkedYAMLException e) {
            YamlSyntaxErrors.report(e, tidied(text), mistakes);
        } catch (YAMLException e) {
            mistakes.at(0, refusal(String.valueOf(e.getMessage())));
        }
        return Optional.empty();
    }

    private static LoaderOptions options() {
        var options = new LoaderOptions();
        options.setAllowDuplicateKeys(false);
        options.setAllowRecursiveKeys(false);
        options.setMaxAliasesForCollections(0);
        options.setNestingDepthLimit(NESTING_MAX);
        options.setCodePointLimit(CHARACTERS_MAX);
        return options;
    }

    private static String refusal(String message) {
        if (message.contains("aliases")) {
            return "aliases (*name) of lists and mappings are not allowed: write out the value";
        }
        if (message.contains("esting")) {
            return "lists and mappings are nested deeper than " + NESTING_MAX + " levels: no file needs that";
        }
        return "this is not YAML: " + ErrorText.shortened(message);
    }
}
