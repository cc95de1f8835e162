package onsite.rubrics;

import java.util.Map;

/// Says what a story has to show for each theme of behavioral questions.
public final class Principles {

    private static final Map<String, String> BY_THEME = Resources.textsByKey(Resources.yaml("principles.yaml"));

    private Principles() {}

    /// What somebody does in a story that shows a value, in the past tense and without a subject.
    ///
    /// @param theme the id of a behavioral question's theme
    /// @param label its name, for a theme that an author added
    public static String of(String theme, String label) {
        return BY_THEME.getOrDefault(theme, "did something specific that shows “" + label + "”");
    }
}
