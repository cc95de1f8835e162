package onsite.runner.language;

import onsite.exercise.Language;
import onsite.exercise.Signature;

/// Generates starter code. Needs no toolchain and no running judge.
public final class StarterCode {
    private StarterCode() {}

    public static String of(Signature signature, Language language) {
        return LanguageRegistry.of(language).starter(signature);
    }
}
