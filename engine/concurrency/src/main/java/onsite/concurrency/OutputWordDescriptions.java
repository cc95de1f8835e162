package onsite.concurrency;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import onsite.catalog.yaml.YamlValue;

/// Maps the words that a test program prints to event descriptions: `ended` means "the task ends".
public record OutputWordDescriptions(List<Entry> entries) {
    static final OutputWordDescriptions NONE = new OutputWordDescriptions(List.of());

    /// @param word a regular expression
    /// @param clause in the present tense; `$0` is the word, and `$1` its first group
    public record Entry(String word, String clause) {}

    public OutputWordDescriptions {
        entries = List.copyOf(entries);
    }

    static OutputWordDescriptions read(YamlValue value) {
        var entries = new ArrayList<Entry>();
        value.entries().orElse(Map.of()).forEach((word, clause) -> {
            try {
                // The empty alternative always matches, so `replaceFirst` validates the group references.
                Matcher any = Pattern.compile("|" + word).matcher("");
                clause.text().ifPresent(text -> {
                    var _ = any.replaceFirst(text);
                    entries.add(new Entry(word, text));
                });
            } catch (PatternSyntaxException e) {
                clause.mistake(word + " isn't a valid regular expression: " + e.getDescription());
            } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
                clause.mistake("a $ must be followed by the number of a group in " + word);
            }
        });
        return new OutputWordDescriptions(entries);
    }

    /// These entries, followed by the others.
    OutputWordDescriptions before(OutputWordDescriptions others) {
        return new OutputWordDescriptions(
                Stream.concat(entries.stream(), others.entries.stream()).toList());
    }

    Optional<String> meaning(String word) {
        for (Entry entry : entries) {
            Matcher matcher = Pattern.compile("^(?:" + entry.word + ")$").matcher(word);
            if (matcher.matches()) {
                return Optional.of(matcher.replaceFirst(entry.clause));
            }
        }
        return Optional.empty();
    }
}
