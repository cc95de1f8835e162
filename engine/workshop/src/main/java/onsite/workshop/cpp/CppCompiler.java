package onsite.workshop.cpp;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.exercise.Language;
import onsite.workshop.language.Jars;
import onsite.workshop.language.SetupProcess;
import onsite.workshop.sandbox.CacheFile;
import onsite.workshop.sandbox.ExecutableFinder;
import onsite.workshop.sandbox.SandboxSpec.Mount;
import onsite.workshop.sandbox.ShellQuoting;

/// The machine's g++ or clang++, with its flags and what it compiles in advance.
record CppCompiler(Path program, String version, boolean isClang) {
    /// Every submission gets these. `bits/stdc++.h` would make each compilation take 40% longer.
    private static final String USUAL_HEADERS =
            "algorithm array bit bitset cassert cfloat charconv climits cmath cstring deque"
                    + " functional iomanip iostream list map memory numeric optional queue random set sstream stack"
                    + " unordered_map unordered_set vector";

    /// Included when a submission mentions them. Each has the name of what it declares.
    static final String RARE_HEADERS =
            "any atomic chrono complex forward_list fstream future mutex numbers ranges regex span thread valarray variant";

    private static final Pattern VERSION = Pattern.compile("#define __VERSION__ \"\\D*([\\d.]+)");
    private static final String STANDARD = "-std=gnu++2b";
    private static final String CHECKS = " -w -pthread -fno-finite-loops -D_GLIBCXX_ASSERTIONS"
            + " -D_LIBCPP_HARDENING_MODE=_LIBCPP_HARDENING_MODE_FAST -fsanitize=bounds,null,return,integer-divide-by-zero";
    private static final String VERDICT = " -O1 -fwrapv -fsanitize-undefined-trap-on-error";
    private static final String CHECKED =
            " -O0 -gdwarf-4 -g1 -DONSITE_CHECKED -fsanitize=signed-integer-overflow,address";
    private static final boolean IS_LINUX = System.getProperty("os.name").equals("Linux");

    /// The first compiler that knows the standard.
    static Optional<CppCompiler> find() {
        return Stream.of(System.getProperty("onsite.cxx", "g++"), "clang++")
                .flatMap(name -> ExecutableFinder.all(name).stream())
                .flatMap(path ->
                        ExecutableFinder.outputOf(List.of(path.toString(), STANDARD, "-xc++", "-dM", "-E", "/dev/null"))
                                .stream()
                                .flatMap(macros -> VERSION.matcher(macros)
                                        .results()
                                        .map(version ->
                                                new CppCompiler(path, version.group(1), macros.contains("__clang__")))))
                .findFirst();
    }

    /// The toolchain and the shell. Nothing else can be included: neither `/usr/share` nor `/usr/local`.
    List<Mount> mounts() {
        return Stream.concat(
                        Stream.of(Path.of("/usr"), program.resolveSibling("..").normalize())
                                .flatMap(root -> Stream.of("bin", "include", "lib", "lib64", "libexec")
                                        .map(root::resolve)),
                        Stream.of("/lib", "/bin/sh", "/Library/Developer", "/Applications/Xcode.app")
                                .map(Path::of))
                .distinct()
                .filter(Files::exists)
                .map(Mount::same)
                .toList();
    }

    private String command(boolean isChecked) {
        // In C++23, clang 14 skips libstdc++'s assertions.
        String standard = isClang && version.startsWith("14.") ? "-std=gnu++20" : STANDARD;
        return ShellQuoting.quote(program.toString()) + " " + standard + CHECKS + (isChecked ? CHECKED : VERDICT)
                + (IS_LINUX ? " -fno-pie" : "") // so that an address names its line
                + (isClang
                        ? " -fpch-instantiate-templates -ferror-limit=10 -fno-caret-diagnostics"
                        : " -fmax-errors=10 -fno-diagnostics-show-caret");
    }

    /// A shell command that compiles and links a file.
    ///
    /// @param prepared the result of [#prepare]
    String build(boolean isChecked, Path prepared, String file, String output) {
        String linker = ExecutableFinder.find("ld.gold").isPresent() ? "gold" : "bfd"; // gold takes half the time
        return "%1$s -I %2$s -include %2$s/prelude.hpp %3$s %2$s/harness.o %4$s -o %5$s"
                .formatted(
                        command(isChecked),
                        ShellQuoting.quote(prepared.toString()),
                        file,
                        IS_LINUX ? "-no-pie -fuse-ld=" + linker : "",
                        output);
    }

    /// Precompiles the prelude and the harness unless that's done, which takes some seconds and 100 MB. It also
    /// links the program `empty`, to show which libraries a submission needs.
    ///
    /// @return their folder
    Path prepare(boolean isChecked, Path toolchains) throws IOException, InterruptedException {
        String prelude = USUAL_HEADERS.replaceAll(" ?(\\w+)", "#include <$1>\n")
                + Jars.resource("/onsite/workshop/cpp/prelude.hpp");
        String harness = Jars.resource("/onsite/workshop/cpp/harness.cpp");
        // A precompiled header fits only the compiler's very binary, and clang's only its own path.
        long installed = Files.getLastModifiedTime(program).toMillis();
        int key = Objects.hash(command(isChecked), installed, toolchains.toString(), prelude, harness);
        Path folder = toolchains.resolve("cpp-" + version + "-" + Integer.toHexString(key));
        String script =
                "%1$s -xc++-header prelude.hpp -o prelude.hpp.gch && %1$s -include prelude.hpp -c onsite_harness.cpp -o harness.o && %2$s"
                        .formatted(command(isChecked), build(isChecked, folder, "empty.cpp", "empty"));
        CacheFile.makeOnce(
                folder.resolve("empty"),
                () -> {
                    CacheFile.write(folder.resolve("prelude.hpp"), prelude.getBytes(StandardCharsets.UTF_8));
                    CacheFile.write(folder.resolve("bits/stdc++.h"), new byte[0]); // the prelude replaces it
                    Files.writeString(folder.resolve("onsite_harness.cpp"), harness);
                    Files.writeString(folder.resolve("empty.cpp"), "void onsite_test() {}");
                    new SetupProcess(Language.CPP)
                            .run(new ProcessBuilder("/bin/sh", "-c", script).directory(folder.toFile()));
                },
                Stream.of("prelude.hpp", "prelude.hpp.gch", "harness.o", "bits")
                        .map(folder::resolve)
                        .toArray(Path[]::new));
        return folder;
    }
}
