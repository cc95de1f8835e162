package onsite.runner.go;

import java.nio.file.Path;
import java.util.Map;

/// The environment of Go's tools outside the sandbox. The user's own settings have no say: with `GOAMD64`,
/// `GOEXPERIMENT` or `GOOS`, they'd build archives that the compiler in the sandbox refuses.
public final class GoEnvironment {
    private GoEnvironment() {}

    /// Replaces Go's variables in an inherited environment.
    ///
    /// @param root the GOROOT
    /// @param folder for the GOPATH, which stays empty
    public static void set(Map<String, String> environment, Path root, Path folder, Path buildCache) {
        environment.keySet().removeIf(name -> name.startsWith("GO") || name.startsWith("CGO_"));
        environment.putAll(Map.of(
                "GOROOT",
                root.toString(),
                "CGO_ENABLED",
                "0",
                "GOTOOLCHAIN",
                "local",
                "GOENV",
                "off",
                "GOPROXY",
                "off",
                "GO111MODULE",
                "off",
                "GOPATH",
                folder.resolve("path").toString(),
                "GOCACHE",
                buildCache.toString()));
    }
}
