package onsite.app.platform.submissions;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.text.BadInputException;
import onsite.exercise.Language;

/// The [releases][onsite.runner.language.Installation#release] that a group judges with. They never depend on what a
/// machine has installed.
///
/// @param releases one for each of the [#RUNTIMES]
public record GroupToolchains(Map<Language, String> releases) {
    public static final String SETTING = "ONSITE_TOOLCHAINS";

    /// The oldest releases that Onsite accepts, which are also those in its container image.
    private static final String DEFAULTS = "JDK 25, Python 3.15, Go 1.27, g++ 16, Node 26";

    private static final Map<Language, String> FORMATS = Map.of(
            Language.JAVA, "JDK \\d+",
            Language.PYTHON, "Python \\d+\\.\\d+t?",
            Language.GO, "Go \\d+\\.\\d+",
            Language.CPP, "g\\+\\+ \\d+|(g\\+\\+|clang) \\d+ with lib(std)?c\\+\\+ \\d+",
            Language.JAVASCRIPT, "Node \\d+");

    /// TypeScript runs on JavaScript's toolchain, and SQL's PostgreSQL is a part of Onsite.
    public static final Set<Language> RUNTIMES = FORMATS.keySet();

    public GroupToolchains {
        releases = Map.copyOf(releases);
    }

    /// @param setting the releases that replace the defaults, separated by commas; may be empty
    /// @throws BadInputException if it has anything else, or two releases for one language
    public static GroupToolchains of(String setting) {
        Map<Language, String> releases = read(DEFAULTS);
        releases.putAll(read(setting));
        return new GroupToolchains(releases);
    }

    private static Map<Language, String> read(String text) {
        var releases = new EnumMap<Language, String>(Language.class);
        for (String release : Stream.of(text.split(",")).map(String::strip).toList()) {
            String earlier = release.isEmpty() ? null : releases.put(runtimeOf(release), release);
            if (earlier != null) {
                throw new BadInputException("%s has both %s and %s. Keep one.".formatted(SETTING, earlier, release));
            }
        }
        return releases;
    }

    private static Language runtimeOf(String release) {
        return RUNTIMES.stream()
                .filter(runtime -> release.matches(FORMATS.get(runtime)))
                .findAny()
                .orElseThrow(() -> new BadInputException(SETTING + " takes feature releases such as " + DEFAULTS
                        + " or clang 22 with libc++ 22, not '" + release + "'."));
    }

    public String release(Language runtime) {
        return Objects.requireNonNull(releases.get(runtime));
    }

    /// In the form that [#of] reads.
    public String text() {
        return releases.values().stream().sorted().collect(Collectors.joining(", "));
    }
}
