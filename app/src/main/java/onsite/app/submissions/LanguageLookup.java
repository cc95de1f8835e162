package onsite.app.submissions;

import java.util.function.Function;
import onsite.catalog.text.ErrorText;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Language;
import onsite.exercise.text.HumanFormat;
import onsite.workshop.language.Toolchain;

/// Finds languages and complexities by the names that people type.
///
/// Each `refusal` turns an error message into the exception that the caller throws.
public final class LanguageLookup {
    private LanguageLookup() {}

    public static Language named(String id, Function<String, RuntimeException> refusal) {
        return Language.of(id)
                .orElseThrow(() -> refusal.apply(
                        ErrorText.quoted(id) + " isn't a language that Onsite supports. Use " + Language.IDS + "."));
    }

    public static ComplexityClass complexity(String notation, Function<String, RuntimeException> refusal) {
        return ComplexityClass.of(notation)
                .orElseThrow(() -> refusal.apply("%s isn't a complexity that Onsite knows. Use one of %s."
                        .formatted(ErrorText.quoted(notation), ComplexityClass.notations())));
    }

    public static void require(Toolchain toolchain, Language language, Function<String, RuntimeException> refusal) {
        if (!toolchain.isPresent()) {
            throw refusal.apply(language.label() + " isn't installed. " + HumanFormat.capitalize(toolchain.advice()));
        }
    }
}
