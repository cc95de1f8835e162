package onsite.workshop.node;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.Pattern;
import onsite.exercise.Language;
import onsite.exercise.Limits;
import onsite.exercise.Signature;
import onsite.exercise.Submission;
import onsite.workshop.language.Compilation;
import onsite.workshop.language.LanguageDefinition;
import onsite.workshop.language.LanguageHost;
import onsite.workshop.language.LanguageSupport;
import onsite.workshop.language.Program;
import onsite.workshop.language.SignatureWireFormat;
import onsite.workshop.language.SourceSyntax;
import onsite.workshop.language.Toolchain;
import onsite.workshop.sandbox.SandboxedProcess;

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
    public LanguageSupport open(LanguageHost host) {
        return new Support(
                language,
                host.opened().get(Language.JAVASCRIPT) instanceof Support first
                        ? first.runtime()
                        : new NodeRuntime(host));
    }

    @Override
    public Optional<Crash> crash(String printed) {
        return OUT_OF_MEMORY.matcher(printed).find()
                ? Optional.of(new Crash("out of memory", Optional.empty(), true))
                : Optional.empty();
    }

    private record Support(Language language, NodeRuntime runtime) implements LanguageSupport {
        @Override
        public Toolchain toolchain() {
            return runtime.toolchain(language);
        }

        @Override
        public Compilation<Program> compile(Submission submission, Signature signature) {
            String file = submission.files().firstKey();
            if (submission.files().size() > 1) {
                return Compilation.Rejected.because(file, "put all your " + language.label() + " into one file");
            }
            String text = submission.files().firstEntry().getValue();
            var source = JsonNodeFactory.instance
                    .objectNode()
                    .put("file", file)
                    .put("text", text)
                    .put("bare", JavaScriptSyntax.blank(text))
                    .put("typed", language == Language.TYPESCRIPT);
            return new Compilation.Done<>(new Script(runtime, signature, source.toString()));
        }

        @Override
        public void warmUp() throws IOException, InterruptedException {
            if (toolchain().isPresent()) {
                runtime.pool().warmUp();
            }
        }

        @Override
        public void close() {
            runtime.pool().close();
        }
    }

    /// @param source one line of JSON
    private record Script(NodeRuntime runtime, Signature signature, String source) implements Program {
        @Override
        public SandboxedProcess start(Limits limits) throws IOException, InterruptedException {
            return runtime.pool().take(limits);
        }

        @Override
        public String header(String nonce) {
            return nonce + "\n" + SignatureWireFormat.of(signature) + source + "\n";
        }
    }
}
