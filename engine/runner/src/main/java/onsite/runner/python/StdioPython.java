package onsite.runner.python;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Pattern;
import onsite.runner.language.Compilation;
import onsite.runner.language.SandboxedCompiler;
import onsite.runner.language.StdioLanguage;
import onsite.runner.language.StdioProgram;
import onsite.runner.sandbox.SandboxSpec.Mount;

/// Prepares Python scripts. Nothing is compiled in advance, so a syntax error is a run-time error, as on other judges.
record StdioPython(PythonSupport python, Path builds) implements StdioLanguage {
    private static final Path INSIDE = Path.of("/judge/program");
    private static final long OVERHEAD_BYTES = 64L << 20;
    private static final Pattern PYTHON_2 = Pattern.compile("^#!.*python2");

    @Override
    public Compilation<StdioProgram> build(SortedMap<String, String> files, Optional<String> entry, long memoryBytes)
            throws IOException {
        List<String> scripts = files.keySet().stream()
                .filter(name -> name.endsWith(".py") || name.endsWith(".py3"))
                .toList();
        Optional<String> main = entry.filter(name -> files.containsKey(name)).or(() -> mainOf(scripts));
        if (main.isEmpty()) {
            return Compilation.Rejected.because(
                    files.firstKey(),
                    "several files could be started ("
                            + String.join(", ", scripts)
                            + "): name the entry point main.py");
        }
        if (PYTHON_2.matcher(files.getOrDefault(main.get(), "")).lookingAt()) {
            return Compilation.Rejected.because(main.get(), "this is Python 2, which is not run here: write Python 3");
        }
        Path folder = Files.createTempDirectory(builds, "python");
        SandboxedCompiler.fill(folder, files);
        var mounts = new ArrayList<>(python.mounts());
        mounts.add(new Mount(folder, INSIDE));
        // not -I: a program of several files imports the others; not -S: exit() comes from site
        var command = List.of(
                python.toolchain().home().orElseThrow().toString(),
                "-E",
                "-s",
                "-B",
                "-X",
                "utf8",
                INSIDE.resolve(main.get()).toString());
        return new Compilation.Done<>(
                new StdioProgram(command, mounts, INSIDE, Map.of("LC_ALL", "C.UTF-8"), OVERHEAD_BYTES, 0, folder));
    }

    private static Optional<String> mainOf(List<String> scripts) {
        if (scripts.size() == 1) {
            return Optional.of(scripts.getFirst());
        }
        return List.of("__main__.py", "main.py", "main.py3").stream()
                .filter(scripts::contains)
                .findFirst();
    }
}
