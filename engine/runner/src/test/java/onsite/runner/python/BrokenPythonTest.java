package onsite.runner.python;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import onsite.exercise.Language;
import onsite.exercise.Signature;
import onsite.runner.ProgramRunnerSettings;
import onsite.runner.language.Installation;
import onsite.runner.language.LanguageDefinition;
import onsite.runner.language.LanguageHost;
import onsite.runner.language.LanguageSupport;
import onsite.runner.language.Lazy;
import onsite.runner.language.SourceSyntax;
import onsite.runner.language.VersionQueries;
import onsite.runner.sandbox.BrokenToolchainException;
import onsite.runner.sandbox.ExecutableFinder;
import onsite.runner.sandbox.FileFingerprint;
import onsite.runner.sandbox.SandboxSelector;
import onsite.runner.sandbox.SharedLibraries;
import onsite.runner.selftest.Capability;
import onsite.runner.selftest.InstallationSelector;
import onsite.runner.selftest.TestedLanguage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Damages a copy of this machine's Python.
@Tag("slow")
class BrokenPythonTest {
    @TempDir
    private Path folder;

    private LanguageHost host;
    private PythonInterpreter original;
    private Path copy;
    private Path library;

    /// Python, with these interpreters and no others.
    private record Pythons(List<Path> programs) implements LanguageDefinition {
        @Override
        public String starter(Signature signature) {
            return new PythonLanguage().starter(signature);
        }

        @Override
        public SourceSyntax syntax() {
            return new PythonLanguage().syntax();
        }

        @Override
        public Stream<Installation> installations(LanguageHost host, VersionQueries queries) {
            return PythonInterpreter.search(name -> name.equals("python3") ? programs : List.of(), queries)
                    .map(python -> new PythonSupport(host, python));
        }

        @Override
        public String installAdvice(LanguageHost host) {
            return "install Python";
        }
    }

    @BeforeEach
    void copyPython() throws Exception {
        original = PythonInterpreter.search(ExecutableFinder::all, new VersionQueries())
                .filter(PythonInterpreter::isRecent)
                .findFirst()
                .orElseThrow();
        Path prefix = original.library().resolve("../..").normalize();
        library = Files.createDirectories(folder.resolve(prefix.relativize(original.library())));
        copy = Files.copy(
                original.program(), Files.createDirectory(folder.resolve("bin")).resolve("python3"));
        var command = new ArrayList<>(List.of("cp", "-Rp"));
        FileFingerprint.entriesOf(original.library()).stream()
                .map(Path::toString)
                .filter(entry -> !entry.matches(".*/(site-packages|test|idlelib|config-[^/]*)"))
                .forEach(command::add);
        command.add(library.toString());
        assertThat(ExecutableFinder.outputOf(command)).isPresent();

        Path toolchains =
                Files.createDirectories(Path.of(System.getProperty("onsite.toolchains", "target/toolchains")));
        var libraries = new SharedLibraries(folder);
        host = LanguageHost.open(
                ProgramRunnerSettings.in(folder).withToolchains(toolchains).forOneIn(Language.PYTHON),
                SandboxSelector.open(toolchains, libraries, new ArrayList<>()),
                libraries);
    }

    @AfterEach
    void close() {
        host.close();
    }

    private TestedLanguage python(Path... programs) {
        return new TestedLanguage(
                Language.PYTHON,
                new InstallationSelector(new Pythons(List.of(programs)), host, new Lazy<>(Optional::empty)));
    }

    @Test
    void damageAfterAPassIsNoticedAndSoIsTheRepair() throws Exception {
        try (TestedLanguage python = python(copy)) {
            LanguageSupport first = python.current();
            assertThat(python.current()).isSameAs(first);

            Files.move(library.resolve("fractions.py"), folder.resolve("aside"));
            assertThatThrownBy(python::current)
                    .isInstanceOf(BrokenToolchainException.class)
                    .hasMessageContainingAll(copy.toString(), "fractions");
            assertThat(python.toolchain().isBroken()).isTrue();

            Files.move(folder.resolve("aside"), library.resolve("fractions.py"));
            assertThat(python.current()).isNotSameAs(first);
            assertThat(python.toolchain().isBroken()).isFalse();
        }
    }

    @Test
    void theNextInterpreterTakesOverAfterARestart() throws Exception {
        try (TestedLanguage python = python(copy, original.program())) {
            assertThat(python.current().toolchain().home()).contains(copy);
        }
        Files.writeString(library.resolve("heapq.py"), "raise OSError('half written')");
        try (TestedLanguage python = python(copy, original.program())) {
            assertThat(python.current().toolchain().home()).contains(original.program());
            assertThat(python.toolchain().remarks().getFirst()).contains(copy.toString(), "OSError: half written");
        }
    }

    @Test
    void anInterpreterWithoutHttpStillJudgesProblems() throws Exception {
        Files.delete(library.resolve("http/client.py"));
        var files = new TreeMap<>(Map.of("main.py", "print(1)"));
        try (TestedLanguage python = python(copy)) {
            assertThat(python.retest(Capability.SOLUTIONS)).isTrue();
            assertThatThrownBy(() -> python.stdio(Capability.NETWORKING).build(files, Optional.empty(), 1 << 28))
                    .isInstanceOf(BrokenToolchainException.class)
                    .hasMessageContaining("http.client");
        }
    }

    @Test
    void anInterpreterThatCannotStartIsNamedWithItsReason() throws Exception {
        Files.move(library.resolve("encodings"), folder.resolve("aside"));
        try (TestedLanguage alone = python(copy);
                TestedLanguage withSpare = python(copy, original.program())) {
            assertThat(alone.toolchain().isBroken()).isTrue();
            assertThat(alone.toolchain().advice()).contains(copy + " doesn't work", "encoding");
            assertThat(withSpare.toolchain().works()).isTrue();
            assertThat(withSpare.toolchain().remarks().getFirst()).contains(copy + " doesn't work");
        }
    }

    @Test
    void halfWrittenBytecodeIsNoticed() throws Exception {
        String script = "import py_compile, sys; print(py_compile.compile(sys.argv[1]))";
        var compile = List.of(
                copy.toString(), "-c", script, library.resolve("bisect.py").toString());
        Path bytecode = Path.of(ExecutableFinder.outputOf(compile).orElseThrow().strip());
        try (TestedLanguage python = python(copy, original.program())) {
            assertThat(python.current().toolchain().home()).contains(copy);

            Files.write(bytecode, Arrays.copyOf(Files.readAllBytes(bytecode), 1024));

            assertThat(python.current().toolchain().home()).contains(original.program());
        }
    }
}
