package onsite.runner.java;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import onsite.exercise.Signature;
import onsite.harness.RunWorker;
import onsite.runner.language.Jars;
import onsite.runner.sandbox.CacheFile;

/// Packs the classes that run inside the sandbox into one jar in the judge's cache. AOT caches need a jar, and the
/// sandbox must see nothing else of Onsite.
final class HarnessJar {
    private HarnessJar() {}

    /// @return a folder, named after its content, that holds `harness.jar`
    static Path prepare(Path cache) throws IOException {
        var entries = new TreeMap<String, byte[]>();
        for (Class<?> type : List.of(RunWorker.class, Signature.class)) {
            entries.putAll(Jars.entriesBeside(type, path -> path.endsWith(".class")));
        }
        Path folder = cache.resolve("harness-" + digest(entries));
        Path jar = folder.resolve("harness.jar");
        CacheFile.makeOnce(jar, () -> {
            // An AOT cache is only valid for the exact file that it was created from.
            try (var stale = Files.newDirectoryStream(folder, "*.aot")) {
                for (Path each : stale) {
                    Files.deleteIfExists(each);
                }
            }
            CacheFile.write(jar, Jars.pack(entries));
        });
        return folder;
    }

    private static String digest(Map<String, byte[]> entries) {
        try {
            var sha = MessageDigest.getInstance("SHA-256");
            entries.forEach((name, bytes) -> {
                sha.update(name.getBytes(java.nio.charset.StandardCharsets.UTF_8));
                sha.update(bytes);
            });
            return HexFormat.of().formatHex(sha.digest()).substring(0, 16);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
