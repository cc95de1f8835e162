package onsite.judge;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import onsite.exercise.Language;
import onsite.judge.tests.TestSuitePool;
import onsite.workshop.language.GoSupport;
import onsite.workshop.language.JavaSupport;
import onsite.workshop.language.JavaToolchain;
import onsite.workshop.language.JavacProcessPool;
import onsite.workshop.language.LanguageSupport;
import onsite.workshop.language.PythonSupport;
import onsite.workshop.sandbox.Sandbox;
import onsite.workshop.sandbox.SandboxSelector;
import onsite.workshop.sandbox.SharedLibraries;

/// Compiles and starts submissions as the judge does, for tests that need no verdict. The judge
/// would generate every test and measure the limits of each problem first.
public final class OpenLanguages implements AutoCloseable {
    private final Sandbox sandbox;
    private final JavacProcessPool compiler;
    private final TestSuitePool suites;
    private final List<LanguageSupport> languages;

    public OpenLanguages() throws IOException {
        Path cache = Files.createDirectories(TestedGo.cache());
        var libraries = new SharedLibraries(cache);
        sandbox = SandboxSelector.open(cache, libraries, new ArrayList<>());
        var jdk = new JavaToolchain(sandbox, libraries, cache);
        jdk.train();
        compiler = new JavacProcessPool(jdk, 1, true);
        suites = new TestSuitePool(compiler, jdk);
        languages = List.of(
                new JavaSupport(jdk, compiler, 1),
                new PythonSupport(sandbox, libraries, cache, 1),
                new GoSupport(
                        sandbox, libraries, cache, cache, TestedGo.settings(1).go()));
    }

    public LanguageSupport get(Language language) {
        return languages.stream()
                .filter(each -> each.language() == language)
                .findFirst()
                .orElseThrow();
    }

    TestSuitePool authors() {
        return suites;
    }

    @Override
    public void close() {
        languages.forEach(LanguageSupport::close);
        suites.close();
        compiler.close();
        sandbox.close();
    }
}
