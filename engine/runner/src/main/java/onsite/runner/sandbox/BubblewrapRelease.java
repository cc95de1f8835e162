package onsite.runner.sandbox;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// An installed `bwrap`, and what its version can do. Ubuntu 22.04 ships 0.6.1, and Debian 11 ships
/// 0.4.1.
record BubblewrapRelease(Path program, int major, int minor) {
    private static final Pattern VERSION = Pattern.compile("bubblewrap (\\d{1,4})\\.(\\d{1,4})");

    /// Empty if the program doesn't print a version.
    static Optional<BubblewrapRelease> of(Path program) {
        return ExecutableFinder.outputOf(List.of(program.toString(), "--version"))
                .map(VERSION::matcher)
                .filter(Matcher::find)
                .map(found -> new BubblewrapRelease(
                        program, Integer.parseInt(found.group(1)), Integer.parseInt(found.group(2))));
    }

    /// 0.5 added `--perms` and `--clearenv`.
    boolean isUsable() {
        return major > 0 || minor >= 5;
    }

    /// 0.7 added `--size`.
    boolean limitsScratch() {
        return major > 0 || minor >= 7;
    }

    @Override
    public String toString() {
        return "bubblewrap " + major + "." + minor;
    }
}
