package onsite.labs.maelstrom;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.exercise.Language;
import onsite.runner.ProgramRunner;
import onsite.runner.language.StdioProgram;
import onsite.runner.sandbox.ExecutableFinder;
import onsite.runner.sandbox.SandboxSpec.Mount;
import onsite.runner.sandbox.SharedLibraries;

/// Chooses a node's read-only sandbox mounts: the system's programs, its interpreter, and the folders of the files on
/// its command line.
final class NodeSandboxMounts {
    private static final List<Path> SYSTEM = Stream.of(
                    "/usr", "/bin", "/sbin", "/lib", "/etc/alternatives", "/etc/ld.so.cache", "/nix/store")
            .map(Path::of)
            .toList();

    /// Programs that a start script may call.
    private static final Pattern INTERPRETER =
            Pattern.compile("\\b(?:java|python3?|node|ruby|bb|deno|bun|elixir|escript|dotnet)\\b");

    private static final int ENTRIES_MAX = 200;
    private static final Path USER_HOME = Path.of(System.getProperty("user.home"));

    private final ProgramRunner runner;
    private final TreeSet<Path> visible = new TreeSet<>();
    private final Set<String> path = new LinkedHashSet<>();
    private final List<Mount> mounts = new ArrayList<>();
    private final List<String> libraryPath = new ArrayList<>();

    private NodeSandboxMounts(ProgramRunner runner) {
        this.runner = runner;
    }

    /// The caller must close the result.
    static StdioProgram program(NodeLaunchSpec command, ProgramRunner runner) throws IOException {
        var files = new NodeSandboxMounts(runner);
        files.addSystem();
        var words = new ArrayList<>(List.of(files.addProgram(command.program()).toString()));
        for (String argument : command.arguments()) {
            words.add(argument);
            for (String part : argument.split(":")) { // as in a class path
                Path file =
                        command.folder().resolve(part.replaceFirst("/\\*$", "")).normalize();
                if (!part.isEmpty() && Files.exists(file)) {
                    files.addAround(file);
                }
            }
        }
        files.path.addAll(List.of("/usr/local/bin", "/usr/bin", "/bin"));
        Path empty = Files.createTempDirectory(runner.cache(), "node");
        files.mountAll(command.folder(), empty);
        return new StdioProgram(
                NodeProcess.wrapped(words, String.join(":", files.path)),
                files.mounts,
                command.folder(),
                Map.of("LC_ALL", "C.UTF-8", "HOME", "/tmp", "LD_LIBRARY_PATH", String.join(":", files.libraryPath)),
                0,
                0,
                empty);
    }

    /// Debian keeps the settings of its JDKs in `/etc`.
    private void addSystem() throws IOException {
        SYSTEM.stream().filter(Files::exists).forEach(visible::add);
        if (Files.isSymbolicLink(Path.of("/lib"))) {
            visible.remove(Path.of("/lib")); // the loader looks in /usr/lib, too
        }
        try (var settings = Files.newDirectoryStream(Path.of("/etc"), "java*")) {
            settings.forEach(visible::add);
        }
    }

    /// @return the executable to start
    private Path addProgram(Path program) throws IOException {
        if (INTERPRETER.matcher(program.getFileName().toString()).matches()
                && ExecutableFinder.all(program.getFileName().toString()).contains(program)) {
            return addInterpreter(program);
        }
        addAround(program);
        String start;
        try (InputStream in = Files.newInputStream(program)) {
            start = new String(in.readNBytes(16 << 10), StandardCharsets.UTF_8);
        }
        if (start.startsWith("#!")) {
            addScript(program, start);
        } else if (program.getFileName().toString().matches("java|python[\\d.]*|ruby|node")) {
            return addInterpreter(program);
        }
        return program;
    }

    private void addScript(Path script, String text) throws IOException {
        addInstallation(script);
        List<String> words = List.of(
                text.lines().findFirst().orElseThrow().substring(2).strip().split("\\s+"));
        String named = words.getFirst().endsWith("/env")
                ? words.stream()
                        .skip(1)
                        .filter(it -> !it.startsWith("-"))
                        .findFirst()
                        .orElse("sh")
                : words.getFirst();
        var names = new LinkedHashSet<>(List.of(named));
        if (named.endsWith("sh")) {
            INTERPRETER.matcher(text).results().forEach(found -> names.add(found.group()));
        }
        for (String name : names) {
            Optional<Path> interpreter = name.startsWith("/")
                    ? Optional.of(Path.of(name)).filter(Files::isRegularFile)
                    : ExecutableFinder.find(name);
            if (interpreter.isPresent()) {
                var _ = addInterpreter(interpreter.get());
            }
        }
    }

    /// @return the interpreter, or the real Python behind a version manager's shim
    private Path addInterpreter(Path found) throws IOException {
        Path interpreter = found.endsWith("shims/python3") || found.endsWith("shims/python")
                ? runner.toolchain(Language.PYTHON).home().orElse(found).toAbsolutePath()
                : found.toAbsolutePath();
        if (SYSTEM.stream().noneMatch(interpreter::startsWith)) {
            path.add(folderOf(interpreter).toString());
        }
        addInstallation(interpreter);
        addInstallation(interpreter.toRealPath());
        return interpreter;
    }

    /// A program in `bin` usually needs what's next to that folder, such as `lib`.
    private void addInstallation(Path program) throws IOException {
        Path folder = folderOf(program);
        Path above = folderOf(folder);
        boolean installed = (folder.endsWith("bin") || folder.endsWith("shims"))
                && !USER_HOME.startsWith(above)
                && !above.equals(USER_HOME.resolve(".local"));
        addFolder(installed ? above : folder);
    }

    private void addAround(Path file) throws IOException {
        for (Path each : List.of(file, file.toRealPath())) {
            if (Files.isDirectory(each)) {
                addFolder(each);
            } else if (Files.isRegularFile(each)) {
                visible.add(each);
                addFolder(folderOf(each));
            }
        }
    }

    /// A node may run as another user, who can't enter a private folder. So it gets the entries of
    /// such a folder, and of the home folder, one by one and without the hidden ones.
    private void addFolder(Path folder) throws IOException {
        if (folder.getNameCount() == 0 || Stream.of("/proc", "/sys", "/dev").anyMatch(folder::startsWith)) {
            return;
        }
        if (!USER_HOME.startsWith(folder)
                && Files.getPosixFilePermissions(folder).contains(PosixFilePermission.OTHERS_EXECUTE)) {
            visible.add(folder);
            return;
        }
        try (Stream<Path> entries = Files.list(folder)) {
            entries.filter(it -> !it.getFileName().toString().startsWith(".") && !USER_HOME.startsWith(it))
                    .filter(it -> Files.isRegularFile(it) || Files.isDirectory(it))
                    .sorted()
                    .limit(ENTRIES_MAX)
                    .forEach(visible::add);
        }
    }

    private static Path folderOf(Path file) {
        return Objects.requireNonNullElse(file.getParent(), file);
    }

    /// @param empty is mounted in the working folder if nothing else makes that folder exist
    private void mountAll(Path working, Path empty) throws IOException {
        List<Path> tools = Stream.of("setpriv", "prlimit")
                .flatMap(it -> ExecutableFinder.find(it).stream())
                .toList();
        List<Path> links = new SharedLibraries(runner.cache())
                .mounts(tools).stream()
                        .map(Mount::target)
                        .filter(Files::isSymbolicLink)
                        .toList();
        for (Path each : visible) {
            if (visible.headSet(each).stream().noneMatch(each::startsWith)) {
                mount(each, links);
            }
        }
        if (visible.stream().noneMatch(it -> it.startsWith(working) || working.startsWith(it))) {
            mounts.add(new Mount(empty, working.resolve(".onsite-empty")));
        }
    }

    /// The sandbox mounts its own tools' libraries last, and can't mount over a symlink. So a folder with such a
    /// link is mounted elsewhere, and only its subfolders stay in place.
    private void mount(Path source, List<Path> links) throws IOException {
        if (links.stream().noneMatch(link -> link.startsWith(source))) {
            mounts.add(Mount.same(source));
            return;
        }
        if (links.stream().anyMatch(link -> folderOf(link).equals(source))) {
            libraryPath.add("/libraries/" + libraryPath.size());
            mounts.add(new Mount(source, Path.of(libraryPath.getLast())));
        }
        try (var folders = Files.newDirectoryStream(source, Files::isDirectory)) {
            for (Path folder : folders) {
                mount(folder, links);
            }
        }
    }
}
