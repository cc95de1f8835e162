package onsite.app.group.workers;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import onsite.app.platform.submissions.GroupToolchains;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.text.HumanFormat;
import onsite.runner.language.LanguageRegistry;

/// Compares a worker's toolchains with those that its servers require. Thread-safe.
final class WorkerToolchains {
    private final String worker;
    private final Function<Language, Set<String>> installed;
    private final Map<Language, Set<String>> lastSeen = new ConcurrentHashMap<>();
    private volatile List<GroupToolchains> required = List.of();

    /// @param installed see [onsite.runner.selftest.TestedLanguage#releases]
    WorkerToolchains(String worker, Function<Language, Set<String>> installed) {
        this.worker = worker;
        this.installed = installed;
        inspect();
    }

    /// @param servers what each running server requires; if there is none, the last requirements stay
    void require(List<GroupToolchains> servers) {
        if (!servers.isEmpty()) {
            required = List.copyOf(servers);
        }
    }

    /// Looks at every installation again.
    void inspect() {
        GroupToolchains.RUNTIMES.forEach(this::inspect);
    }

    private Set<String> inspect(Language runtime) {
        Set<String> releases = installed.apply(runtime);
        lastSeen.put(runtime, releases);
        return releases;
    }

    /// Whether a server has said what it requires. The worker must take no job before that.
    boolean hasRequirements() {
        return !required.isEmpty();
    }

    /// As of the last inspection.
    boolean allows(Language language) {
        return runtimes(language).allMatch(runtime -> fault(runtime).isEmpty());
    }

    /// Inspects the installations behind a verdict, because one may have been replaced since the job began.
    boolean stillAllows(ExerciseId exercise, Language language) {
        // A pasted problem's own check runs a solution in Python.
        Stream<Language> checks = exercise.isPasted() ? runtimes(Language.PYTHON) : Stream.of();
        return Stream.concat(runtimes(language), checks)
                .distinct()
                .allMatch(runtime -> cause(runtime, inspect(runtime)).isEmpty());
    }

    /// Test generators and checkers are Java programs, so every language depends on the JDK.
    private static Stream<Language> runtimes(Language language) {
        return Stream.of(Language.JAVA, LanguageRegistry.runtimeOf(language))
                .filter(GroupToolchains.RUNTIMES::contains);
    }

    /// A sentence for each toolchain that differs. Anyone can read them in `/health`, so they have no paths, and no
    /// patch levels, which would show what's still vulnerable.
    List<String> faults() {
        return GroupToolchains.RUNTIMES.stream()
                .sorted()
                .flatMap(runtime -> fault(runtime).stream())
                .toList();
    }

    private Optional<String> fault(Language runtime) {
        return cause(runtime, lastSeen.getOrDefault(runtime, Set.of()))
                .map(cause -> "%s takes no %s, because %s.".formatted(worker, jobs(runtime), cause));
    }

    private Optional<String> cause(Language runtime, Set<String> releases) {
        List<String> wanted = required.stream()
                .map(server -> server.release(runtime))
                .distinct()
                .sorted()
                .toList();
        if (releases.isEmpty() || wanted.isEmpty()) {
            return Optional.empty();
        }
        if (wanted.size() > 1) {
            return Optional.of("the servers disagree on whether to use %s: give them all the same %s"
                    .formatted(HumanFormat.list(wanted, "or"), GroupToolchains.SETTING));
        }
        return releases.stream()
                .filter(release -> !wanted.contains(release))
                .sorted()
                .findFirst()
                .map(release ->
                        "it has %1$s and the group uses %2$s: restart it with %2$s, or put %1$s in every server's %3$s"
                                .formatted(release, wanted.getFirst(), GroupToolchains.SETTING));
    }

    private static String jobs(Language runtime) {
        return switch (runtime) {
            case JAVA -> "jobs";
            case JAVASCRIPT, TYPESCRIPT -> "JavaScript or TypeScript jobs";
            case PYTHON, GO, CPP, SQL -> runtime.label() + " jobs";
        };
    }
}
