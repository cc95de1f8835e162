package onsite.workshop.cpp;

import java.io.IOException;
import java.util.Map;
import java.util.regex.Pattern;
import onsite.exercise.Language;
import onsite.exercise.Signature;
import onsite.exercise.Submission;
import onsite.workshop.language.Compilation;
import onsite.workshop.language.LanguageDefinition;
import onsite.workshop.language.LanguageHost;
import onsite.workshop.language.LanguageSupport;
import onsite.workshop.language.Program;
import onsite.workshop.language.SourceSyntax;
import onsite.workshop.language.Toolchain;

/// Reports the language as missing.
public record CppLanguage() implements LanguageDefinition {
    @Override
    public String starter(Signature signature) {
        return "";
    }

    @Override
    public SourceSyntax syntax() {
        return new SourceSyntax(source -> source, Pattern.compile("(\\w+)\\(([^)]*)\\)"), false, false, Map.of());
    }

    @Override
    public LanguageSupport open(LanguageHost host) {
        Language missing = Language.CPP;
        return new LanguageSupport() {
            @Override
            public Language language() {
                return missing;
            }

            @Override
            public Toolchain toolchain() {
                return Toolchain.missing(missing, "this version can't run it");
            }

            @Override
            public Compilation<Program> compile(Submission submission, Signature signature) throws IOException {
                throw new IOException(toolchain().advice());
            }

            @Override
            public void warmUp() {}

            @Override
            public void close() {}
        };
    }
}
