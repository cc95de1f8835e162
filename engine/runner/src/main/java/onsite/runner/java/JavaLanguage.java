package onsite.runner.java;

import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.exercise.BannedTechnique;
import onsite.exercise.Signature;
import onsite.harness.SourceBlanker;
import onsite.runner.language.Installation;
import onsite.runner.language.LanguageDefinition;
import onsite.runner.language.LanguageHost;
import onsite.runner.language.SourceSyntax;
import onsite.runner.language.VersionQueries;

/// The definition of Java.
public final class JavaLanguage implements LanguageDefinition {
    private static final String GROWS = "\\bnew\\s+\\w+\\s*\\[\\s*(?!\\d{1,3}\\s*]|])|\\bnew\\s+(?:\\w+\\.)*\\w*"
            + "(?:List|Set|Map|Deque|Queue|Stack|Vector|Builder)\\b|\\.clone\\(\\)"
            + "|\\bArrays\\.copyOf\\w*|\\.(?:toArray|toList|collect|distinct|sorted)\\(";
    private static final SourceSyntax SYNTAX = new SourceSyntax(
            SourceBlanker::java,
            Pattern.compile("[\\w>\\]]\\s+(\\w+)\\s*\\(([^()]*)\\)\\s*(?:throws[\\w\\s,.]+)?\\{"),
            true,
            true,
            Map.of(BannedTechnique.EXTRA_MEMORY, GROWS));

    @Override
    public String starter(Signature signature) {
        return JavaStarterCode.of(signature);
    }

    @Override
    public SourceSyntax syntax() {
        return SYNTAX;
    }

    @Override
    public boolean hasRecorder() {
        return true;
    }

    @Override
    public Stream<Installation> installations(LanguageHost host, VersionQueries queries) {
        return Stream.of(new JavaSupport(host));
    }

    @Override
    public String installAdvice(LanguageHost host) {
        return "install a JDK";
    }
}
