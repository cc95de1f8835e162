package onsite.runner.cpp;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.runner.language.InstallAdvice;
import onsite.runner.language.VersionQueries;
import onsite.runner.sandbox.ExecutableFinder;
import onsite.runner.sandbox.SandboxSpec.Mount;
import onsite.runner.sandbox.SharedLibraries;
import onsite.runner.sandbox.ShellQuoting;

/// A g++ or clang++ on this machine, as it describes itself.
///
/// @param program the one on the PATH, which may be a wrapper, a shim or a link
/// @param invocation the words that start it
/// @param library the standard library that it uses
record CppCompiler(
        Path program, List<String> invocation, String version, boolean isClang, Library library, CompilerFiles files) {
    static final boolean IS_LINUX = System.getProperty("os.name").equals("Linux");
    static final String STANDARD = "-std=gnu++26";

    private static final String SETTING = "ONSITE_CXX";
    private static final int OLDEST_GCC = 16;
    private static final int OLDEST_CLANG = 21;
    private static final int NEWEST_MAJOR_SOUGHT = 30;
    private static final String WANTED = "g++ " + OLDEST_GCC + ", clang " + OLDEST_CLANG + " or newer";

    /// Each line starts the compiler, as `"$@"`. The variables would add folders that no build here searches.
    private static final String QUESTION = """
            unset CPATH C_INCLUDE_PATH CPLUS_INCLUDE_PATH LIBRARY_PATH COMPILER_PATH
            export LC_ALL=C
            printf '#if __has_include(<version>)\\n#include <version>\\n#endif\\n' | "$@" -v -xc++ -dM -E - || exit
            "$@" -print-search-dirs
            for tool in as ld ld.bfd ld.gold ld.lld; do echo "tool: $("$@" -print-prog-name=$tool)"; done
            """;

    private static final Pattern VERSION = Pattern.compile("#define __VERSION__ \"\\D*(\\d[\\d.]*)");
    private static final Pattern LIBRARY = Pattern.compile("#define _(GLIBCXX_RELEASE|LIBCPP_VERSION) (\\d{1,2})");

    /// @param isGnu whether it's libstdc++, and not libc++
    record Library(boolean isGnu, int major) {
        @Override
        public String toString() {
            return (isGnu ? "libstdc++ " : "libc++ ") + major;
        }
    }

    /// The recent ones among the compiler in the setting, or else `g++`, `clang++`, and those with a version in their
    /// name. The stream is lazy.
    static Stream<CppCompiler> search(VersionQueries queries) {
        var seen = new HashSet<Path>();
        return named()
                .map(Stream::of)
                .orElseGet(CppCompiler::usualNames)
                .flatMap(name -> ExecutableFinder.all(name).stream())
                .filter(program -> seen.add(realPath(program)))
                .toList()
                .stream()
                .flatMap(program -> ask(program, queries).stream())
                .filter(compiler -> queries.admit(compiler.isRecent(), compiler.description()));
    }

    static String advice() {
        return named().map(name -> SETTING + " names " + name + ", but Onsite needs " + WANTED)
                .orElseGet(() -> InstallAdvice.CPP.install(WANTED));
    }

    private static Optional<String> named() {
        return Optional.ofNullable(System.getProperty("onsite.cxx", System.getenv(SETTING)))
                .filter(name -> !name.isBlank());
    }

    private static Stream<String> usualNames() {
        var names = new ArrayList<>(List.of("g++", "clang++"));
        for (int major = NEWEST_MAJOR_SOUGHT; major >= OLDEST_GCC; major--) {
            names.addAll(List.of("g++-" + major, "clang++-" + major));
        }
        return names.stream();
    }

    private static Path realPath(Path program) {
        try {
            return program.toRealPath();
        } catch (IOException _) {
            return program;
        }
    }

    static Optional<CppCompiler> ask(Path program, VersionQueries queries) {
        Optional<Xcrun> xcrun = Xcrun.behind(program);
        return xcrun.isPresent() ? behindShim(xcrun.get(), queries) : ask(program, Optional.empty(), queries);
    }

    static Optional<CppCompiler> behindShim(Xcrun xcrun, VersionQueries queries) {
        return xcrun.find("clang++").flatMap(program -> ask(program, xcrun.sdk(), queries));
    }

    /// @param sdk the headers and libraries of macOS
    private static Optional<CppCompiler> ask(Path program, Optional<Path> sdk, VersionQueries queries) {
        var invocation = new ArrayList<>(List.of(program.toString()));
        sdk.ifPresent(folder -> invocation.addAll(List.of("-isysroot", folder.toString())));
        var command = new ArrayList<>(List.of("/bin/sh", "-c", QUESTION, "sh"));
        command.addAll(invocation);
        String output = queries.ask(program, command).orElse("");
        Matcher version = VERSION.matcher(output);
        if (!version.find()) {
            return Optional.empty();
        }
        Matcher release = LIBRARY.matcher(output);
        Library library = release.find()
                ? new Library(release.group(1).startsWith("GLIBCXX"), Integer.parseInt(release.group(2)))
                : new Library(true, 0);
        boolean isClang = output.contains("#define __clang__");
        return Optional.of(new CppCompiler(
                program,
                List.copyOf(invocation),
                version.group(1),
                isClang,
                library,
                CompilerFiles.of(program, output)));
    }

    /// On Linux, clang usually borrows GCC's library.
    private boolean isRecent() {
        return major() >= (isClang ? OLDEST_CLANG : OLDEST_GCC) && (!library.isGnu() || library.major() >= OLDEST_GCC);
    }

    private int major() {
        return Integer.parseInt(version.split("\\.", 2)[0]);
    }

    /// Such as `g++ 16` or `clang 22 with libc++ 22`. Leaves out the library only if it's GCC's own.
    String release() {
        boolean isPlainGcc = !isClang && library.equals(new Library(true, major()));
        return (isClang ? "clang " : "g++ ") + major() + (isPlainGcc ? "" : " with " + library);
    }

    /// Such as `g++ 16.2.0`.
    String label() {
        return (isClang ? "clang " : "g++ ") + version;
    }

    String description() {
        return label() + (isClang ? " with " + library : "") + " at " + invocation.getFirst();
    }

    /// This compiler, and then the same one without its wrapper, which may need files that the sandbox hides.
    Stream<CppCompiler> ways() {
        return realPath(program).equals(realPath(files.driver())) ? Stream.of(this) : Stream.of(this, unwrapped());
    }

    CppCompiler unwrapped() {
        var words = new ArrayList<>(List.of(files.driver().toString()));
        if (isClang) {
            words.add("--driver-mode=g++"); // otherwise, only its name makes it link the C++ library
        }
        files.sysroot().ifPresent(folder -> words.add("--sysroot=" + folder));
        return new CppCompiler(program, List.copyOf(words), version, isClang, library, files);
    }

    /// The linkers to try, as `-fuse-ld` names them. Gold takes half the time of the default, which is the empty
    /// name.
    List<String> linkers() {
        return Stream.of("gold", "", "bfd", "lld")
                .filter(name ->
                        name.isEmpty() || (IS_LINUX && tool("ld." + name).isPresent()))
                .toList();
    }

    /// A program that the compiler can find in the sandbox.
    Optional<Path> tool(String name) {
        return Stream.concat(
                        files.programs().stream().filter(tool -> tool.endsWith(name)),
                        Stream.of(Path.of("/usr/bin", name)))
                .filter(Files::isExecutable)
                .findFirst();
    }

    String searchPath() {
        return files.driver().resolveSibling("") + ":/usr/bin:/bin";
    }

    /// The same inside the sandbox and outside, so that a precompiled header fits. A wrapper may start its paths with
    /// `$HOME`.
    Map<String, String> environment() {
        return SharedLibraries.withSearchPath(
                Map.of("PATH", searchPath(), "HOME", CompilerFiles.HOME.toString(), "TMPDIR", "/tmp", "LC_ALL", "C"));
    }

    List<Mount> mounts(SharedLibraries libraries) {
        var mounts = new ArrayList<>(files.mounts(libraries));
        mounts.add(Mount.same(Path.of(invocation.getFirst())));
        return mounts;
    }

    /// The beginning of a shell command, with the flags that every build has.
    String command() {
        return ShellQuoting.quote(invocation) + " " + STANDARD
                + " -fsigned-char" // as on x86, so that a verdict doesn't depend on the processor
                + " -ftrivial-auto-var-init=uninitialized" // C++26 would spend time on filling local arrays
                // C++26 dropped what these allow, but LeetCode accepts it.
                + " -Wno-array-compare -Wno-array-compare-cxx26 -Wno-delete-incomplete -Wno-enum-enum-conversion"
                + (IS_LINUX ? " -fno-pie" : "") // so that an address names its line
                + (isClang
                        ? " -fpch-instantiate-templates -ferror-limit=10 -fno-caret-diagnostics"
                        : " -fmax-errors=10 -fno-diagnostics-show-caret");
    }
}
