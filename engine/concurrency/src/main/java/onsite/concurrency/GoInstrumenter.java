package onsite.concurrency;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.stream.Collectors;
import onsite.exercise.Language;
import onsite.runner.ExecutionSlot;
import onsite.runner.language.Compilation;
import onsite.runner.language.StdioLanguage;
import onsite.runner.language.StdioProgram;
import onsite.runner.run.LaunchSpec;
import onsite.runner.run.RunLimits;
import onsite.runner.run.StdioRun;
import onsite.runner.sandbox.BuildFolder;
import onsite.runner.sandbox.CacheFile;
import onsite.runner.sandbox.SandboxSpec.Mount;

/// Instruments Go submissions, so that our scheduler decides which goroutine runs next.
///
/// The tool that does this, `go/weaver`, needs Go's own parser and type checker. We compile it once for each version of
/// Go, which takes about half a minute.
final class GoInstrumenter {
    private static final long MEMORY_BYTES = 256L << 20;
    private static final RunLimits ALLOWANCE =
            new RunLimits(Duration.ofSeconds(10), Duration.ofMinutes(1), MEMORY_BYTES, 4 << 20, 64);
    private static final SchedulerSource SOURCE =
            new SchedulerSource("go/weaver", List.of("main.go", "names.go", "sharing.go", "statements.go", "weave.go"));

    /// Shared by the weaver and its library, or Go would compile their packages twice.
    private static final List<String> COMPILER_FLAGS = List.of("-trimpath", "-gcflags=all=-dwarf=false");

    /// A path inside the sandbox, like [#LIBRARY].
    private static final Path PROGRAM = Path.of("/judge/weave");

    private static final Path LIBRARY = Path.of("/judge/library");

    /// A program that prints the GOROOT and version of the Go that compiled it.
    private static final String QUESTION = """
            package main

            import (
                "fmt"
                "runtime"
            )

            func main() {
                fmt.Println(runtime.GOROOT())
                fmt.Println(runtime.Version())
            }
            """;

    private static final Map<StdioLanguage, GoInstrumenter> WEAVERS = new WeakHashMap<>();

    private final Path folder;

    private GoInstrumenter(Path folder) {
        this.folder = folder;
    }

    /// Returns the weaver for the Go toolchain that compiles submissions.
    static GoInstrumenter of(ExecutionSlot slot) throws IOException, InterruptedException {
        synchronized (WEAVERS) {
            StdioLanguage go = slot.languages().of(Language.GO);
            GoInstrumenter weaver = WEAVERS.get(go);
            if (weaver == null) {
                weaver = prepared(slot, go);
                WEAVERS.put(go, weaver);
            }
            return weaver;
        }
    }

    private static GoInstrumenter prepared(ExecutionSlot slot, StdioLanguage go)
            throws IOException, InterruptedException {
        List<String> answer = ask(slot, go);
        Path root = Path.of(answer.get(0));
        Map<String, String> sources = SOURCE.files();
        String name = "go-katas-" + answer.get(1) + "-" + Integer.toHexString(sources.hashCode());
        Path folder = slot.toolchains().toAbsolutePath().resolve(name);
        CacheFile.makeOnce(folder.resolve("weave"), () -> compile(root, folder, sources), folder.resolve("library"));
        return new GoInstrumenter(folder);
    }

    private static List<String> ask(ExecutionSlot slot, StdioLanguage go) throws IOException, InterruptedException {
        var question = new TreeMap<>(Map.of("main.go", QUESTION));
        return switch (go.build(question, Optional.empty(), MEMORY_BYTES)) {
            case Compilation.Rejected(var messages) ->
                throw new IOException(messages.getFirst().message());
            case Compilation.Done(StdioProgram program) -> {
                try (program) {
                    var launch = new LaunchSpec(program, ALLOWANCE);
                    yield slot.runner()
                            .run(launch, in -> {})
                            .output()
                            .text()
                            .lines()
                            .toList();
                }
            }
        };
    }

    private static void compile(Path root, Path folder, Map<String, String> sources)
            throws IOException, InterruptedException {
        var go = new GoCommand(root, folder);
        var build = new ArrayList<>(List.of("build", "-ldflags=-s -w", "-o", "new"));
        build.addAll(COMPILER_FLAGS);
        for (var source : sources.entrySet()) {
            Files.writeString(folder.resolve(source.getKey()), source.getValue());
            build.add(source.getKey());
        }
        go.run(build);
        Path program = folder.resolve("new");
        Path library = Files.createDirectories(folder.resolve("library"));
        Set<String> present = go.run(List.of("list", "std")).lines().collect(Collectors.toSet());
        var list = new ArrayList<>(List.of("list", "-export", "-f", "{{.ImportPath}}={{.Export}}"));
        list.addAll(COMPILER_FLAGS);
        go.output(List.of(program.toString(), "packages"))
                .lines()
                .filter(present::contains)
                .forEach(list::add);
        for (String line : go.run(list).lines().toList()) {
            int equals = line.indexOf('=');
            Files.copy(
                    Path.of(line.substring(equals + 1)),
                    library.resolve(line.substring(0, equals).replace('/', '_') + ".a"),
                    StandardCopyOption.REPLACE_EXISTING);
        }
        BuildFolder.delete(go.cache());
        Files.move(program, folder.resolve("weave"), StandardCopyOption.ATOMIC_MOVE);
    }

    /// Instruments a submission and the reference solution, and combines them into one program.
    ///
    /// @param task see [ExplorationTask]
    /// @return the output of `go/weaver/main.go`
    StdioRun weave(ExecutionSlot slot, byte[] task) throws IOException, InterruptedException {
        // Never closed, because that would delete the cached folder.
        var program = new StdioProgram(
                List.of(PROGRAM.toString(), LIBRARY.toString()),
                List.of(new Mount(folder.resolve("weave"), PROGRAM), new Mount(folder.resolve("library"), LIBRARY)),
                LIBRARY,
                Map.of("GOMEMLIMIT", MEMORY_BYTES + "B"),
                64L << 20,
                16,
                folder);
        var launch = new LaunchSpec(program, ALLOWANCE);
        StdioRun run = slot.runner().run(launch, in -> in.write(task));
        if (run.output().size() == 0) {
            throw new IOException(
                    "the Go code can't be rewritten: " + run.errors().beginning(2_000));
        }
        return run;
    }
}
