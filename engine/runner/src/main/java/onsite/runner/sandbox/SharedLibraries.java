package onsite.runner.sandbox;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The shared libraries that programs need, according to `ldd`, so that a sandbox contains those
/// and nothing else.
///
/// `ldd` takes a tenth of a second for all the libraries of a JDK or of Python, so its results are
/// kept in a file. They stay valid until the programs or the libraries change.
public final class SharedLibraries {
    private static final Pattern PATH = Pattern.compile("(?m)(?:^|=>)\\s*(/(?:(?!=>).)+) \\(0x[0-9a-f]+\\)");

    private final Path folder;
    private final ConcurrentHashMap<List<Path>, List<SandboxSpec.Mount>> known = new ConcurrentHashMap<>();

    /// @param folder for the cached results
    public SharedLibraries(Path folder) {
        this.folder = folder;
    }

    /// Mounts for the dependencies of all these binaries. Falls back to the usual library folders if `ldd` is
    /// missing.
    public List<SandboxSpec.Mount> mounts(List<Path> programs) {
        return known.computeIfAbsent(List.copyOf(programs), this::find);
    }

    /// Makes the next call ask `ldd` again, after a toolchain has changed or failed.
    public void forget() throws IOException {
        for (List<Path> programs : known.keySet()) {
            Files.deleteIfExists(fileFor(programs));
        }
        known.clear();
    }

    private Path fileFor(List<Path> programs) {
        return folder.resolve("libraries-" + Integer.toHexString(programs.hashCode()));
    }

    private List<SandboxSpec.Mount> find(List<Path> programs) {
        Path file = fileFor(programs);
        List<Path> libraries = kept(file, programs);
        if (libraries.isEmpty()) {
            libraries = ask(programs);
            if (libraries.isEmpty()) {
                // Don't cache this, because ldd may have been interrupted.
                libraries = usualFolders();
            } else {
                keep(file, programs, libraries);
            }
        }
        return libraries.stream().map(SandboxSpec.Mount::same).toList();
    }

    /// The stored result; empty if there is none or it is out of date.
    private static List<Path> kept(Path file, List<Path> programs) {
        try {
            List<String> lines = Files.readAllLines(file);
            List<Path> files =
                    lines.stream().map(line -> Path.of(line.split("\t")[0])).toList();
            // Older versions also stored the usual folders.
            boolean holds = files.size() > programs.size()
                    && files.subList(0, programs.size()).equals(programs)
                    && lines.equals(described(files))
                    && files.stream().allMatch(Files::isRegularFile);
            return holds ? files.subList(programs.size(), files.size()) : List.of();
        } catch (IOException e) {
            return List.of();
        }
    }

    private static void keep(Path file, List<Path> programs, List<Path> libraries) {
        try {
            List<Path> files =
                    Stream.concat(programs.stream(), libraries.stream()).toList();
            CacheFile.write(file, String.join("\n", described(files)).getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            // ldd runs again next time
        }
    }

    private static List<String> described(List<Path> files) throws IOException {
        var lines = new ArrayList<String>();
        for (Path file : files) {
            lines.add(file + "\t" + Files.size(file) + "\t" + Files.getLastModifiedTime(file));
        }
        return lines;
    }

    /// @return empty if `ldd` failed
    private static List<Path> ask(List<Path> programs) {
        var libraries = new LinkedHashSet<Path>();
        for (int from = 0; from < programs.size(); from += 100) {
            List<Path> batch = programs.subList(from, Math.min(programs.size(), from + 100));
            var command = new ArrayList<>(List.of("ldd"));
            batch.forEach(program -> command.add(program.toString()));
            // ldd exits with 1 if one of the files is static; its output is still valid for the others
            Optional<String> output =
                    ExecutableFinder.outputOf(List.of("/bin/sh", "-c", ShellQuoting.quote(command) + " 2>&1; exit 0"));
            if (output.isEmpty()) {
                return List.of();
            }
            Matcher matcher = PATH.matcher(output.get());
            while (matcher.find()) {
                libraries.add(Path.of(matcher.group(1)));
            }
        }
        return existing(libraries.stream());
    }

    private static List<Path> usualFolders() {
        return existing(Stream.of("/lib", "/lib64", "/usr/lib", "/usr/lib64").map(Path::of));
    }

    private static List<Path> existing(Stream<Path> files) {
        return files.filter(Files::exists).toList();
    }
}
