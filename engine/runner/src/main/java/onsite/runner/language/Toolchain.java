package onsite.runner.language;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import onsite.exercise.Language;

/// A language's installation on this machine, or its absence.
///
/// @param version empty if it's missing
/// @param advice what to install if it's missing; empty otherwise
/// @param remarks sentences about alternative installations and missing features
/// @param isBroken whether it's installed, but can't run solutions; the advice or the remarks say why
public record Toolchain(
        Language language,
        Optional<String> version,
        Optional<Path> home,
        String advice,
        List<String> remarks,
        boolean isBroken) {
    public Toolchain {
        remarks = List.copyOf(remarks);
    }

    public static Toolchain found(Language language, String version, Path home) {
        return found(language, version, home, List.of());
    }

    public static Toolchain found(Language language, String version, Path home, List<String> remarks) {
        return new Toolchain(language, Optional.of(version), Optional.of(home), "", remarks, false);
    }

    public static Toolchain missing(Language language, String advice) {
        return new Toolchain(language, Optional.empty(), Optional.empty(), advice, List.of(), false);
    }

    public boolean isPresent() {
        return version.isPresent();
    }

    /// Whether it's installed, and not known to be broken.
    public boolean works() {
        return isPresent() && !isBroken;
    }
}
