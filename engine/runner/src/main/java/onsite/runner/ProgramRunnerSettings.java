package onsite.runner;

import java.nio.file.Path;
import java.util.Optional;
import onsite.exercise.Language;

/// @param cacheDir the judge's own folder for generated tests and measured limits
/// @param toolchains a folder for build products that several judges may share: Go's standard library and the workers'
///     AOT caches
/// @param workers how many submissions are judged concurrently
/// @param only for judging a single submission, its language; nothing else is started, and nothing in advance
/// @param go the GOROOT or `go` binary to use; defaults to the newest one found
/// @param onePerson whether all code comes from one user, so that a compiler may keep its state
public record ProgramRunnerSettings(
        Path cacheDir, Path toolchains, int workers, Optional<Language> only, Optional<Path> go, boolean onePerson) {
    public ProgramRunnerSettings {
        if (workers < 1) {
            throw new IllegalArgumentException("a judge needs at least one worker, not " + workers);
        }
    }

    public ProgramRunnerSettings(Path cacheDir, int workers) {
        this(cacheDir, cacheDir, workers, Optional.empty(), Optional.empty(), false);
    }

    /// One worker for each core.
    public static ProgramRunnerSettings in(Path cacheDir) {
        return new ProgramRunnerSettings(cacheDir, Runtime.getRuntime().availableProcessors());
    }

    public ProgramRunnerSettings withGo(Optional<Path> named) {
        return new ProgramRunnerSettings(cacheDir, toolchains, workers, only, named, onePerson);
    }

    public ProgramRunnerSettings withToolchains(Path folder) {
        return new ProgramRunnerSettings(cacheDir, folder, workers, only, go, onePerson);
    }

    public ProgramRunnerSettings withWorkers(int count) {
        return new ProgramRunnerSettings(cacheDir, toolchains, count, only, go, onePerson);
    }

    public ProgramRunnerSettings forOnePerson() {
        return new ProgramRunnerSettings(cacheDir, toolchains, workers, only, go, true);
    }

    public ProgramRunnerSettings forOneIn(Language language) {
        return new ProgramRunnerSettings(cacheDir, toolchains, 1, Optional.of(language), go, onePerson);
    }
}
