package onsite.labs.program;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import onsite.catalog.file.TextResource;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Language;
import onsite.runner.ExecutionSlot;
import onsite.runner.language.Compilation;
import onsite.runner.language.StdioLanguage;
import onsite.runner.language.StdioProgram;

/// Compiles a candidate's class with the driver for its language. Anything added to their file goes on its first line,
/// which preserves line numbers.
public final class LabCompiler {
    static final long MEMORY_BYTES = 512L << 20;

    private static final String JAVA_IMPORTS =
            "import java.util.*; import java.util.function.*; import java.util.stream.*; ";
    private static final Pattern PACKAGE = Pattern.compile("(?m)^[ \\t]*package[ \\t]+[\\w.]+[ \\t]*;?");
    private static final Pattern GO_GLOBALS = Pattern.compile("(?ms)^var\\s*\\((.*?)^\\)|^var[ \\t]+([^\\n]*)");
    private static final Pattern GO_NAMES = Pattern.compile("(?m)^(?:\\t| {4})?(\\w+(?:, *\\w+)*)(?==|[ \\t]+[^\\s:])");

    private LabCompiler() {}

    /// The caller must close the result.
    ///
    /// @throws IOException if the language isn't installed, or our own infrastructure failed
    public static StdioProgram of(ExecutionSlot slot, LabSource source)
            throws IOException, InterruptedException, CodeRejectedException {
        StdioLanguage language = slot.languages().of(source.language());
        if (language.missing().isPresent()) {
            throw new IOException(source.language().label() + " is missing: "
                    + language.missing().get());
        }
        Optional<CompilerMessage> real = NondeterminismCheck.firstUse(source);
        if (real.isPresent()) {
            throw new CodeRejectedException(List.of(real.get()));
        }
        String entry = source.language() == Language.JAVA ? "OnsiteDriver" : "onsite_driver.py";
        return switch (language.build(files(source), Optional.of(entry), MEMORY_BYTES)) {
            case Compilation.Rejected(var messages) -> throw rejected(source, messages);
            case Compilation.Done(StdioProgram program) -> tuned(program, source);
        };
    }

    private static SortedMap<String, String> files(LabSource source) {
        var files = new TreeMap<String, String>();
        switch (source.language()) {
            case JAVA -> {
                copy(files, "World.java", "OnsiteDriver.java", "OnsiteJson.java");
                files.put(source.file(), JAVA_IMPORTS + withoutPackage(source));
            }
            case PYTHON -> {
                copy(files, "onsite_driver.py");
                source.solution().ifPresent(text -> files.put("solution.py", text));
                files.put(source.file(), source.text());
            }
            case GO -> {
                copy(files, "onsite_driver.go");
                files.put("onsite_main.go", goMain(source));
                files.put(source.file(), "package main; " + withoutPackage(source));
            }
            default -> throw source.language().notCore();
        }
        return files;
    }

    private static void copy(SortedMap<String, String> files, String... names) {
        for (String name : names) {
            files.put(name, TextResource.read(LabCompiler.class, name));
        }
    }

    private static String withoutPackage(LabSource source) {
        var found = PACKAGE.matcher(source.bare());
        return found.find()
                ? source.text().substring(0, found.start()) + source.text().substring(found.end())
                : source.text();
    }

    /// Generates Go's `main`, which passes the global variables to the driver, because Go can't list them by
    /// reflection.
    private static String goMain(LabSource source) {
        var names = new TreeSet<String>();
        GO_GLOBALS
                .matcher(source.bare())
                .results()
                .map(found -> Objects.requireNonNullElse(found.group(1), found.group(2)))
                .flatMap(declared -> GO_NAMES.matcher(declared).results())
                .forEach(found -> names.addAll(List.of(found.group(1).split(", *", -1))));
        names.remove("_");
        return "package main\n\nfunc main() { onsiteRun(New%s, \"%s\", map[string]any{%s}) }\n"
                .formatted(
                        source.type(),
                        source.file(),
                        names.stream()
                                .map(name -> "\"%s\": &%s".formatted(name, name))
                                .collect(Collectors.joining(", ")));
    }

    private static CodeRejectedException rejected(LabSource source, List<CompilerMessage> messages) {
        int added = switch (source.language()) {
            case JAVA -> JAVA_IMPORTS.length();
            case GO -> "package main; ".length();
            case PYTHON -> 0;
            default -> throw source.language().notCore();
        };
        List<CompilerMessage> own = messages.stream()
                .filter(it -> it.file().endsWith(source.file()))
                .map(it -> new CompilerMessage(
                        source.file(),
                        it.line(),
                        Math.max(0, it.column() - (it.line() == 1 ? added : 0)),
                        it.error(),
                        it.message()))
                .toList();
        if (!own.isEmpty()) {
            return new CodeRejectedException(own);
        }
        String first = messages.getFirst().message();
        if (source.language() == Language.GO && first.contains("New" + source.type())) {
            return new CodeRejectedException(
                    source, 0, "Onsite needs func New%s(world *World) *%<s.".formatted(source.type()));
        }
        return new CodeRejectedException(
                source, 0, "Leave out your own main, World and Disk, because Onsite has them: " + first);
    }

    /// Sets runtime options. Python needs a fixed hash seed for deterministic set order. Java's C2 compiler costs
    /// more than it saves in a few seconds.
    private static StdioProgram tuned(StdioProgram program, LabSource source) {
        var command = new ArrayList<>(program.command());
        var environment = new HashMap<>(program.environment());
        switch (source.language()) {
            case JAVA -> command.addAll(command.indexOf("-cp"), List.of("-XX:TieredStopAtLevel=1", "-Xss8m"));
            case PYTHON -> {
                command.remove("-E");
                environment.put("PYTHONHASHSEED", "0");
            }
            case GO -> environment.put("GOGC", "400");
            default -> throw source.language().notCore();
        }
        command.addAll(List.of(source.file(), source.type()));
        return program.startedWith(command, program.home(), environment);
    }
}
