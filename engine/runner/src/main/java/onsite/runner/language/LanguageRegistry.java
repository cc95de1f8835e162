package onsite.runner.language;

import onsite.exercise.Language;
import onsite.runner.cpp.CppLanguage;
import onsite.runner.go.GoLanguage;
import onsite.runner.java.JavaLanguage;
import onsite.runner.node.NodeLanguage;
import onsite.runner.python.PythonLanguage;

/// The one place where a language is registered.
public final class LanguageRegistry {
    private LanguageRegistry() {}

    public static LanguageDefinition of(Language language) {
        return switch (language) {
            case JAVA -> new JavaLanguage();
            case PYTHON -> new PythonLanguage();
            case GO -> new GoLanguage();
            case CPP -> new CppLanguage();
            case JAVASCRIPT, TYPESCRIPT -> new NodeLanguage(language);
            case SQL -> throw new IllegalArgumentException("SQL runs in PostgreSQL: see ProgramRunner.postgres");
        };
    }

    /// The language whose installations run this one.
    public static Language runtimeOf(Language language) {
        return language == Language.TYPESCRIPT ? Language.JAVASCRIPT : language;
    }
}
