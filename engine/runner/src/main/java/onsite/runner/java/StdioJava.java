package onsite.runner.java;

import java.io.File;
import java.io.IOException;
import java.lang.classfile.AccessFlags;
import java.lang.classfile.ClassFile;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import onsite.runner.language.Compilation;
import onsite.runner.language.Jars;
import onsite.runner.language.SandboxedCompiler;
import onsite.runner.language.StdioLanguage;
import onsite.runner.language.StdioProgram;
import onsite.runner.sandbox.SandboxSpec.Mount;

/// Builds Java programs with their own `main`: compiled by the warm javac, then run in a fresh JVM for each test.
///
/// A prestarted JVM would hide the startup (about 90 ms of CPU time with the JDK's own CDS archive) but not save it,
/// and would break the format's contract. `System.exit`, exit status 1 on an uncaught exception, shutdown hooks and
/// standard input all belong to the program, so it needs a process of its own.
record StdioJava(JavaToolchain jdk, JavacProcessPool compiler, Path builds) implements StdioLanguage {
    private static final Path INSIDE = Path.of("/judge/program.jar");
    private static final Path HOME = Path.of("/judge/files");
    private static final long STACK_BYTES = 128L << 20;
    private static final long OVERHEAD_BYTES = 512L << 20;
    private static final int THREADS = 40;

    @Override
    public Compilation<StdioProgram> build(SortedMap<String, String> files, Optional<String> entry, long memoryBytes)
            throws IOException, InterruptedException {
        var sources = new TreeMap<>(files);
        sources.keySet().removeIf(name -> !name.endsWith(".java"));
        return switch (compiler.compile(JavacProcessPool.Mode.PLAIN, sources)) {
            case JavacProcessPool.Rejected(var messages) -> new Compilation.Rejected<>(messages);
            case JavacProcessPool.Compiled(Map<String, byte[]> classes) ->
                linked(files, sources, classes, entry, memoryBytes);
        };
    }

    private Compilation<StdioProgram> linked(
            SortedMap<String, String> files,
            SortedMap<String, String> sources,
            Map<String, byte[]> classes,
            Optional<String> entry,
            long memoryBytes)
            throws IOException {
        List<String> starting = classes.entrySet().stream()
                .filter(type -> hasMain(type.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        Optional<String> main = entry.filter(classes::containsKey).or(() -> mainClass(sources, starting));
        if (main.isEmpty()) {
            return Compilation.Rejected.because(
                    sources.firstKey(),
                    starting.isEmpty()
                            ? "no class has a main method: write public static void main(String[] args)"
                            : "several classes have a main method ("
                                    + String.join(", ", starting)
                                    + "): name the entry point Main");
        }
        Path folder = Files.createTempDirectory(builds, "java");
        folder.toFile().setExecutable(true, false);
        // In a jar, no class name can become a path on the host.
        Path jar = Files.write(folder.resolve("program.jar"), Jars.packClasses(classes));
        jar.toFile().setReadable(true, false);
        Path beside = Files.createDirectory(folder.resolve("files"));
        SandboxedCompiler.fill(beside, files);
        var mounts = new ArrayList<>(jdk.mounts());
        mounts.add(new Mount(jar, INSIDE));
        mounts.add(new Mount(beside, HOME));
        var command = List.of(
                jdk.home().resolve("bin/java").toString(),
                "-Xmx" + memoryBytes,
                "-Xss" + STACK_BYTES,
                JavaToolchain.NO_RESERVED_STACK,
                "-XX:+UseSerialGC",
                "-XX:-UsePerfData",
                "-XX:+DisableAttachMechanism",
                "-Xshare:auto",
                "-Djava.io.tmpdir=/tmp", // the sandbox may put it elsewhere
                "-Dfile.encoding=UTF-8",
                "-Dstdout.encoding=UTF-8",
                "-Dstderr.encoding=UTF-8",
                "-cp",
                INSIDE + File.pathSeparator + HOME,
                main.get());
        return new Compilation.Done<>(
                new StdioProgram(command, mounts, HOME, Map.of("LC_ALL", "C.UTF-8"), OVERHEAD_BYTES, THREADS, folder));
    }

    private static Optional<String> mainClass(SortedMap<String, String> sources, List<String> starting) {
        if (starting.size() == 1) {
            return Optional.of(starting.getFirst());
        }
        if (starting.contains("Main")) {
            return Optional.of("Main");
        }
        List<String> named = starting.stream()
                .filter(name -> sources.containsKey(name + ".java"))
                .toList();
        return named.size() == 1 ? Optional.of(named.getFirst()) : Optional.empty();
    }

    private static boolean hasMain(byte[] bytes) {
        try {
            return ClassFile.of().parse(bytes).methods().stream()
                    .anyMatch(method -> method.methodName().equalsString("main")
                            && isEntry(method.methodType().stringValue(), method.flags()));
        } catch (IllegalArgumentException e) {
            return false; // not the work of a healthy compiler: nothing in it is started
        }
    }

    private static boolean isEntry(String type, AccessFlags flags) {
        boolean startable = type.equals("([Ljava/lang/String;)V") || type.equals("()V");
        return startable && !flags.has(AccessFlag.PRIVATE) && !flags.has(AccessFlag.ABSTRACT);
    }
}
