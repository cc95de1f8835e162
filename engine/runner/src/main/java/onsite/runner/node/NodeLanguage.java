package onsite.runner.node;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.exercise.Language;
import onsite.exercise.Signature;
import onsite.runner.language.Installation;
import onsite.runner.language.LanguageDefinition;
import onsite.runner.language.LanguageHost;
import onsite.runner.language.SourceSyntax;
import onsite.runner.language.VersionQueries;

/// The definition of JavaScript or TypeScript.
public record NodeLanguage(Language language) implements LanguageDefinition {
    private static final Pattern OUT_OF_MEMORY =
            Pattern.compile("(?i)fatal .*(?:out of memory|invalid (?:size|array length|table size))");

    @Override
    public String starter(Signature signature) {
        return new NodeStarterCode(signature, language == Language.TYPESCRIPT).code();
    }

    @Override
    public SourceSyntax syntax() {
        return JavaScriptSyntax.SYNTAX;
    }

    @Override
    public boolean hasRecorder() {
        return true;
    }

    @Override
    public Stream<Installation> installations(LanguageHost host, VersionQueries queries) {
        return NodeSupport.search(host, queries);
    }

    @Override
    public String installAdvice(LanguageHost host) {
        return NodeSupport.advice();
    }

    @Override
    public Optional<Crash> crash(String printed) {
        return OUT_OF_MEMORY.matcher(printed).find()
                ? Optional.of(new Crash("out of memory", Optional.empty(), true))
                : Optional.empty();
    }
}
