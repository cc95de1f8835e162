package onsite.workshop.language;

import onsite.exercise.Language;
import onsite.exercise.Signature;

/// Generates starter code. Needs no toolchain and no running judge.
public final class StarterCode {
    private StarterCode() {}

    public static String of(Signature signature, Language language) {
        return switch (language) {
            case JAVA -> JavaStarterCode.of(signature);
            case PYTHON -> PythonStarterCode.of(signature);
            case GO -> GoStarterCode.of(signature);
        };
    }
}
