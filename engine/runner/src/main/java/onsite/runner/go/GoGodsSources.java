package onsite.runner.go;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import onsite.runner.language.Jars;
import onsite.runner.language.SetupProcess;
import onsite.runner.sandbox.BrokenToolchainException;
import onsite.runner.sandbox.CacheFile;
import onsite.runner.wire.Json;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the source files of [GoGodsCollections] from the modules that `gods/go.mod` and `gods/go.sum` pin.
///
/// `scripts/gods.sh` puts the modules on the class path. If the build had no Go, Go downloads a module when a
/// solution first needs it.
final class GoGodsSources {
    private static final Logger LOG = LoggerFactory.getLogger(GoGodsSources.class);

    private final GoRelease release;
    private final Path downloads;
    private final SetupProcess setup;
    private final Map<String, SortedMap<String, String>> filesByPackage = new ConcurrentHashMap<>();

    GoGodsSources(GoRelease release, Path downloads, SetupProcess setup) {
        this.release = release;
        this.downloads = downloads;
        this.setup = setup;
    }

    /// A package's source files, by name.
    ///
    /// @throws IOException with a sentence for the candidate, if the library can't be downloaded
    SortedMap<String, String> files(String path) throws IOException, InterruptedException {
        SortedMap<String, String> files = filesByPackage.get(path);
        if (files == null) {
            files = read(path);
            filesByPackage.put(path, files);
        }
        return files;
    }

    private SortedMap<String, String> read(String path) throws IOException, InterruptedException {
        String module = GoGodsCollections.moduleOf(path);
        String root = module + "@" + versionOf(module);
        String folder = root + path.substring(module.length()) + "/";
        Predicate<String> wanted = entry -> entry.startsWith(folder) && isCompiled(entry.substring(folder.length()));
        boolean isBundled = GoGodsSources.class.getResource("/" + root + "/go.mod") != null;
        SortedMap<String, byte[]> entries =
                isBundled ? Jars.entriesBeside(root + "/go.mod", wanted) : Jars.entriesOf(downloaded(module), wanted);

        var files = new TreeMap<String, String>();
        entries.forEach((entry, bytes) ->
                files.put(entry.substring(folder.length()), new String(bytes, StandardCharsets.UTF_8)));
        files.put(
                "onsite.go",
                "package %s\nconst %s = 0\n".formatted(GoImportFixer.name(path), GoGodsCollections.MEMBER));
        return files;
    }

    /// Leaves out the JSON methods, which would link `encoding/json` into every solution that uses a collection.
    private static boolean isCompiled(String name) {
        return name.matches("\\w+\\.go") && !name.endsWith("_test.go") && !name.equals("serialization.go");
    }

    private static String versionOf(String module) {
        return Jars.resource("/onsite/runner/go/gods/go.mod")
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith(module + " "))
                .map(line -> line.substring(module.length() + 1))
                .findFirst()
                .orElseThrow();
    }

    /// Our own copy of a module's archive, which survives `go clean -modcache`.
    Path downloaded(String module) throws IOException, InterruptedException {
        Path home = downloads.resolve(versionOf(module));
        Path archive = home.resolve("module.zip");
        CacheFile.makeOnce(archive, () -> CacheFile.write(archive, Files.readAllBytes(download(module, home))));
        return archive;
    }

    /// Keeps the user's proxy and module cache, unlike [GoEnvironment].
    private Path download(String module, Path home) throws IOException, InterruptedException {
        for (String name : List.of("go.mod", "go.sum")) {
            Files.writeString(home.resolve(name), Jars.resource("/onsite/runner/go/gods/" + name));
        }
        var go = new ProcessBuilder(release.root().resolve("bin/go").toString(), "mod", "download", "-json", module);
        go.directory(home.toFile());
        go.environment().remove("GOROOT");
        go.environment()
                .putAll(Map.of("GO111MODULE", "on", "GOFLAGS", "-mod=mod", "GOTOOLCHAIN", "local", "GOWORK", "off"));
        try {
            return Path.of(Json.MAPPER.readTree(setup.run(go)).path("Zip").asText());
        } catch (IOException e) {
            // As the cause, Go's words could be mistaken for a failure of this computer.
            LOG.warn("{} can't be downloaded: {}", module, e.getMessage());
        }
        throw new BrokenToolchainException(
                "Go couldn't download the library gods. Check your connection and GOPROXY, and try again.");
    }
}
