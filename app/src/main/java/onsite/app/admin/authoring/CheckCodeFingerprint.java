package onsite.app.admin.authoring;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import onsite.app.platform.registry.ContentCheckTask;
import onsite.catalog.file.Sha256Builder;

/// Hashes the code that a content check runs: the class that calls the engine, and every module that it depends on
/// transitively, with all resources.
///
/// The dependencies come from the class files' constant pools, so there's no list to maintain. Not thread-safe.
final class CheckCodeFingerprint {
    /// The classes in `app` that affect the outcome of every check.
    private static final List<Class<?>> DECIDING = List.of(
            ContentCheckCommand.class, ContentCheckTarget.class, ContentCheckResult.class, ContentCheckTask.class);

    /// @param uses the jars or folders of other modules
    private record Module(String fingerprint, Set<Path> uses) {}

    private final Map<Path, Module> modules = new HashMap<>();
    private final Map<String, Path> moduleOfPackage = new HashMap<>();
    private final Map<Class<?>, String> fingerprints = new HashMap<>();

    String fingerprint(Class<?> prover) throws IOException {
        String known = fingerprints.get(prover);
        if (known == null) {
            var parts = new TreeSet<String>();
            for (Path module : modules(prover)) {
                parts.add(module(module).fingerprint());
            }
            var fingerprint = new Sha256Builder().add(parts.toString()).add(withCollaborators(prover));
            for (Class<?> type : DECIDING) {
                fingerprint.add(classFiles(type));
            }
            known = fingerprint.hex();
            fingerprints.put(prover, known);
        }
        return known;
    }

    /// The jars or folders of the modules that a class depends on. Excludes `app`, which changes with every page.
    Set<Path> modules(Class<?> prover) throws IOException {
        Set<Path> direct = uses(withCollaborators(prover));
        direct.remove(location(prover));
        var found = new HashSet<Path>();
        var queue = new ArrayDeque<>(direct);
        while (!queue.isEmpty()) {
            Path next = queue.remove();
            if (found.add(next)) {
                queue.addAll(module(next).uses());
            }
        }
        return found;
    }

    /// The class, with those of its own package that it uses. A lesson reaches the simulator through one of them.
    private static SortedMap<String, byte[]> withCollaborators(Class<?> prover) throws IOException {
        SortedMap<String, byte[]> files = classFiles(prover);
        String ownPackage = prover.getPackageName().replace('.', '/') + "/";
        for (byte[] bytes : List.copyOf(files.values())) {
            for (PoolEntry entry : ClassFile.of().parse(bytes).constantPool()) {
                if (entry instanceof ClassEntry type && type.asInternalName().startsWith(ownPackage)) {
                    addClassFile(type.asInternalName(), files);
                }
            }
        }
        return files;
    }

    private static SortedMap<String, byte[]> classFiles(Class<?> prover) throws IOException {
        var files = new TreeMap<String, byte[]>();
        for (Class<?> type : prover.getNestMembers()) {
            addClassFile(type.getName().replace('.', '/'), files);
        }
        return files;
    }

    private static void addClassFile(String internalName, Map<String, byte[]> files) throws IOException {
        String name = "/" + internalName + ".class";
        try (InputStream in = Objects.requireNonNull(CheckCodeFingerprint.class.getResourceAsStream(name), name)) {
            files.put(name, in.readAllBytes());
        }
    }

    private Module module(Path location) throws IOException {
        Module module = modules.get(location);
        if (module == null) {
            SortedMap<String, byte[]> files = files(location);
            // The manifest names the JDK and the Maven that built it.
            files.remove("META-INF/MANIFEST.MF");
            module = new Module(new Sha256Builder().add(files).hex(), uses(files));
            modules.put(location, module);
        }
        return module;
    }

    private static SortedMap<String, byte[]> files(Path location) throws IOException {
        if (Files.isDirectory(location)) {
            return Sha256Builder.files(location);
        }
        try (FileSystem jar = FileSystems.newFileSystem(location)) {
            return Sha256Builder.files(jar.getPath("/"));
        }
    }

    private Set<Path> uses(Map<String, byte[]> files) {
        var uses = new HashSet<Path>();
        files.forEach((name, bytes) -> {
            if (name.endsWith(".class")) {
                for (PoolEntry entry : ClassFile.of().parse(bytes).constantPool()) {
                    if (entry instanceof ClassEntry type
                            && type.asInternalName().startsWith("onsite/")) {
                        uses.add(location(type.asInternalName()));
                    }
                }
            }
        });
        return uses;
    }

    private Path location(String internalName) {
        return moduleOfPackage.computeIfAbsent(internalName.substring(0, internalName.lastIndexOf('/')), _ -> {
            try {
                return location(Class.forName(
                        internalName.replace('/', '.'), false, CheckCodeFingerprint.class.getClassLoader()));
            } catch (ClassNotFoundException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    private static Path location(Class<?> type) {
        try {
            return Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }
}
