package onsite.runner.python;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import onsite.runner.language.InstallAdvice;
import onsite.runner.language.VersionQueries;

/// A Python on this machine, as it describes itself.
///
/// @param program the real one: `python3` on the PATH may be a shim that adds 30 ms to every start
/// @param library the standard library's folder
/// @param magic its bytecode magic number, in hex; a release candidate has a different one
record PythonInterpreter(String version, Path program, Path library, String magic) {
    private static final int OLDEST_MINOR = 15;
    private static final int NEWEST_MINOR_SOUGHT = 25;
    private static final String QUESTION =
            "import sys,os;print('%d.%d.%d'%sys.version_info[:3]);print(os.path.realpath(sys.executable));print(os.path.realpath(os.path.dirname(os.__file__)));print(sys.modules['_frozen_importlib_external'].MAGIC_NUMBER.hex())";

    /// Every `python3` in the order of the PATH, and then those with a version in their name, newest first. Homebrew
    /// installs most of its versions only under such a name.
    private static List<Path> candidates(Function<String, List<Path>> programsNamed) {
        var candidates = new ArrayList<>(programsNamed.apply("python3"));
        for (int minor = NEWEST_MINOR_SOUGHT; minor >= OLDEST_MINOR; minor--) {
            candidates.addAll(programsNamed.apply("python3." + minor));
        }
        return candidates;
    }

    /// Finds the recent ones. It asks the candidates in turn, and only as far as the stream is read.
    static Stream<PythonInterpreter> search(Function<String, List<Path>> programsNamed, VersionQueries queries) {
        return candidates(programsNamed).stream()
                .flatMap(program -> ask(program, queries).stream())
                .distinct()
                .filter(python -> queries.admit(python.isRecent(), python.name()));
    }

    private static Optional<PythonInterpreter> ask(Path program, VersionQueries queries) {
        return queries.ask(program, List.of(program.toString(), "-I", "-S", "-c", QUESTION))
                .map(output ->
                        output.lines().dropWhile(line -> !line.startsWith("3.")).toList()) // after warnings
                .filter(lines -> lines.size() >= 4 && lines.get(0).matches("3\\.\\d+\\.\\d+"))
                .map(lines -> new PythonInterpreter(
                        lines.get(0), Path.of(lines.get(1)), Path.of(lines.get(2)), lines.get(3)));
    }

    private boolean isRecent() {
        return Integer.parseInt(version.split("\\.")[1]) >= OLDEST_MINOR;
    }

    /// Such as `Python 3.15`, or `Python 3.15t` for a free-threaded build.
    String release() {
        String feature = version.substring(0, version.lastIndexOf('.'));
        return "Python " + feature + (library.endsWith("python" + feature + "t") ? "t" : "");
    }

    String name() {
        return "Python " + version + " at " + program;
    }

    static String advice() {
        return InstallAdvice.PYTHON.install("Python 3." + OLDEST_MINOR + " or newer");
    }
}
