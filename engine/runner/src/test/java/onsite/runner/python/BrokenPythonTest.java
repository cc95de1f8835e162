package onsite.runner.python;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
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
import onsite.runner.sandbox.SandboxSpec;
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
        copyOwnLibraries();

        Path toolchains =
                Files.createDirectories(Path.of(System.getProperty("onsite.toolchains", "target/toolchains")));
        var libraries = new SharedLibraries(folder);
        host = LanguageHost.open(
                ProgramRunnerSettings.in(folder).withToolchains(toolchains).forOneIn(Language.PYTHON),
                SandboxSelector.open(toolchains, libraries, new ArrayList<>()),
                libraries);
    }

    /// A relocatable Python looks for its shared libraries beside the standard library.
    private void copyOwnLibraries() throws IOException {
        var binaries =
                new ArrayList<>(FileFingerprint.entriesOf(original.library().resolve("lib-dynload")));
        binaries.add(original.program());
        for (SandboxSpec.Mount mount : new SharedLibraries(folder).mounts(binaries)) {
            Path shared = mount.source().normalize();
            if (original.library().resolveSibling(shared.getFileName()).equals(shared)) {
                Files.copy(shared, library.resolveSibling(shared.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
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
    void anUpgradeIsNoticedWhetherOrNotTheOldReleaseHasRunCode() throws Exception {
        try (TestedLanguage unused = python(copy);
                TestedLanguage used = python(copy)) {
            var _ = used.current();
            assertThat(unused.releases()).containsExactly("Python 3.15");
            assertThat(used.releases()).containsExactly("Python 3.15");

            Path upgrade = Files.writeString(folder.resolve("upgrade"), """
                    #!/bin/sh
                    '%s' "$@" | sed '1s/.*/3.16.0/'
                    """.formatted(original.program()));
            assertThat(upgrade.toFile().setExecutable(true)).isTrue();
            Files.move(upgrade, copy, StandardCopyOption.REPLACE_EXISTING);

            assertThat(unused.releases()).containsExactly("Python 3.16");
            assertThat(used.releases()).containsExactly("Python 3.16");
        }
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
    void aPythonBehindALinkedFolderIsUsed() throws Exception {
        Path prefix = original.program().resolveSibling("..").normalize();
        Path linked = Files.createSymbolicLink(folder.resolve("version"), prefix);
        try (TestedLanguage python = python(linked.resolve(prefix.relativize(original.program())))) {
            assertThat(python.current().toolchain().home()).contains(original.program());
            assertThat(python.toolchain().remarks()).isEmpty();
            assertThat(python.fallbackNote()).isEmpty();
        }
    }

    @Test
    void theNoteForAVerdictNamesTheVersionThatRanAndSaysWhy() throws Exception {
        Path old = pretender("old", "3.14.2");
        Path broken = pretender("broken", "3.15.99");
        String ran = "Onsite ran your code on " + original.name() + ", because Python ";
        try (TestedLanguage afterOld = python(old, original.program());
                TestedLanguage afterBroken = python(broken, original.program())) {
            assertThat(afterOld.retest(Capability.SOLUTIONS)).isTrue();
            assertThat(afterOld.fallbackNote()).isEqualTo(ran + "3.14.2 at " + old + " is too old.");
            assertThat(afterBroken.retest(Capability.SOLUTIONS)).isTrue();
            assertThat(afterBroken.fallbackNote())
                    .startsWith(ran + "3.15.99 at " + broken + " fails Onsite's self-test");
        }
    }

    /// A program that can only say its version.
    private Path pretender(String name, String version) throws IOException {
        Path program = Files.writeString(
                folder.resolve(name), "#!/bin/sh\nprintf '%s\\n' " + version + " \"$0\" " + library + " cafe\n");
        assertThat(program.toFile().setExecutable(true, false)).isTrue();
        return program;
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
