package onsite.runner.go;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.runner.language.VersionQueries;

/// One installed release of Go. Ordered by version: a release candidate comes before its release.
///
/// @param root its GOROOT, without symbolic links
/// @param version such as `1.19.8` or `1.22rc1`
record GoRelease(Path root, String version, int major, int minor, int patch) implements Comparable<GoRelease> {
    /// The first release with GOMEMLIMIT, which makes a program collect garbage before it hits its limit. The
    /// harness also needs generics, which are one release older.
    static final int OLDEST_MINOR = 19;

    private static final int BEFORE_ITS_RELEASE = -1;
    private static final Pattern VERSION =
            Pattern.compile("go((\\d{1,4})\\.(\\d{1,4})(?:\\.(\\d{1,4})|((?:rc|beta)\\d+))?)");
    private static final Comparator<GoRelease> BY_VERSION = Comparator.comparingInt(GoRelease::major)
            .thenComparingInt(GoRelease::minor)
            .thenComparingInt(GoRelease::patch);

    /// Features of newer releases that solutions often use.
    private static final List<Novelty> NOVELTIES = List.of(
            new Novelty(21, "min, max, clear and the packages slices, maps and cmp"),
            new Novelty(22, "range over an integer"),
            new Novelty(23, "range over a function"));

    private record Novelty(int minor, String what) {}

    /// Queries a `go` binary for its version; empty if it doesn't respond like one.
    ///
    /// Ignores the inherited environment, because GOROOT would make every `go` look the same.
    static Optional<GoRelease> ask(Path program, VersionQueries queries) {
        return queries.ask(
                        program,
                        List.of(
                                "/usr/bin/env",
                                "-u",
                                "GOROOT",
                                "GOTOOLCHAIN=local",
                                "GOENV=off",
                                program.toString(),
                                "env",
                                "GOROOT",
                                "GOVERSION"))
                .map(output -> output.lines().toList())
                .filter(lines -> lines.size() >= 2)
                .flatMap(lines -> read(Path.of(lines.get(0)), lines.get(1)));
    }

    /// @param version the value of GOVERSION: `go1.19.8`, `devel go1.27-3f2c…`; empty before Go 1.16
    static Optional<GoRelease> read(Path root, String version) {
        Matcher matcher = VERSION.matcher(version);
        if (!matcher.find()) {
            return Optional.empty();
        }
        int patch = matcher.group(4) == null ? 0 : Integer.parseInt(matcher.group(4));
        return Optional.of(new GoRelease(
                real(root),
                matcher.group(1),
                Integer.parseInt(matcher.group(2)),
                Integer.parseInt(matcher.group(3)),
                matcher.group(5) == null ? patch : BEFORE_ITS_RELEASE));
    }

    private static Path real(Path root) {
        try {
            return root.toRealPath();
        } catch (IOException e) {
            return root.toAbsolutePath();
        }
    }

    /// Whether it's new enough and completely installed.
    boolean isUsable() {
        return (major > 1 || minor >= OLDEST_MINOR)
                && Files.isExecutable(root.resolve("bin/go"))
                && Files.isDirectory(root.resolve("pkg/tool"));
    }

    /// For the compiler's `-lang`.
    String languageVersion() {
        return "go" + major + "." + minor;
    }

    /// The features that this release lacks, each with the version that introduced it.
    List<String> lacks() {
        return NOVELTIES.stream()
                .filter(novelty -> major == 1 && minor < novelty.minor())
                .map(novelty -> novelty.what() + " (1." + novelty.minor() + ")")
                .toList();
    }

    @Override
    public int compareTo(GoRelease other) {
        return BY_VERSION.compare(this, other);
    }

    @Override
    public String toString() {
        return version + ", " + root;
    }
}
