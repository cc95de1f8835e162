package onsite.workshop.language;

import onsite.exercise.Language;
import onsite.exercise.Signature;

/// Generates starter code. Needs no toolchain and no running judge.
public final class StarterCode {
    private StarterCode() {}

    public static String of(Signature signature, Language language) {
        return switch (language) {
            case JAVA -> JavaStarter.of(signature);
            case PYTHON -> PythonStarter.of(signature);
            case GO -> GoStarter.of(signature);
        };
    }
}
