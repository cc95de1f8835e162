package onsite.workshop.language;

import java.io.IOException;
import java.util.Map;
import java.util.regex.Pattern;
import onsite.exercise.BannedTechnique;
import onsite.exercise.Signature;

/// The definition of Python.
final class PythonLanguage implements LanguageDefinition {
    private static final Pattern ASIDE = Pattern.compile(
            "#[^\\n]*|\"\"\".*?\"\"\"|'''.*?'''|\"(?:[^\"\\\\\\n]|\\\\.)*+\"|'(?:[^'\\\\\\n]|\\\\.)*+'",
            Pattern.DOTALL);
    private static final String GROWS =
            "(?<![\\w.])(?:set|dict|list|tuple|sorted|zip|bytearray)\\(|\\b(?:Counter|deque|defaultdict"
                    + "|deepcopy)\\(|\\.copy\\(|\\.sort\\(\\s*key|\\{|=\\s*\\[|\\[[^\\]\\n]*\\bfor\\b|]\\s*\\*"
                    + "|\\w\\[[^\\[\\]\\n]*:[^\\[\\]\\n]*](?!\\s*=[^=])";
    private static final SourceSyntax SYNTAX = new SourceSyntax(
            source -> SourceSyntax.blanked(ASIDE, source),
            Pattern.compile("\\bdef\\s+(\\w+)\\s*\\(([^)]*)\\)"),
            false,
            true,
            Map.of(BannedTechnique.EXTRA_MEMORY, GROWS));

    @Override
    public String starter(Signature signature) {
        return PythonStarterCode.of(signature);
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
    public LanguageSupport open(LanguageHost host) throws IOException {
        return new PythonSupport(host.sandbox(), host.libraries(), host.toolchains(), host.warm());
    }
}
