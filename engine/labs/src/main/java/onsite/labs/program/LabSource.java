package onsite.labs.program;

import java.util.Locale;
import java.util.Optional;
import onsite.exercise.Language;
import onsite.harness.SourceBlanker;

/// The source of a class written for a lab.
///
/// @param type its name, such as `LikeCounter`
/// @param solution the code that a broken version in Python may import as `solution`
public record LabSource(Language language, String type, String text, Optional<String> solution) {
    public LabSource(Language language, String type, String text) {
        this(language, type, text, Optional.empty());
    }

    public String file() {
        return file(type, language);
    }

    /// Such as `LikeCounter.java` or `like_counter.py`.
    public static String file(String type, Language language) {
        String name = language == Language.JAVA
                ? type
                : type.replaceAll("(?<=[a-z])(?=[A-Z])", "_").toLowerCase(Locale.ROOT);
        return name + "." + language.extension();
    }

    /// The text with spaces in place of comments and strings.
    String bare() {
        return switch (language) {
            case PYTHON -> SourceBlanker.python(text);
            case GO -> SourceBlanker.go(text);
            default -> SourceBlanker.java(text);
        };
    }

    /// Returns the 1-based line number of an offset.
    int lineAt(int index) {
        return 1 + (int) text.substring(0, index).chars().filter(c -> c == '\n').count();
    }
}
