package onsite.app.admin.authoring;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.registry.ContentCheckTask.Inputs;
import onsite.app.platform.text.Json;
import onsite.catalog.file.Sha256Builder;
import onsite.codebase.squash.SquashCatalog;
import onsite.judge.tests.CpuLimitCalibrator;
import onsite.runner.JudgeEnvironment;
import onsite.runner.sandbox.CacheFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Caches the content checks ("proofs") that passed on this computer. Thread-safe.
///
/// The key is a hash of everything that the check depends on: the exercise's files and shared programs, the
/// [CheckCodeFingerprint], the libraries, the language versions, the sandbox and the processor. So nothing is ever
/// invalidated; after a change, the old key is simply never looked up.
final class PassedCheckCache {
    private static final Logger log = LoggerFactory.getLogger(PassedCheckCache.class);

    /// @param day an ISO 8601 date
    record Pass(String day, List<String> warnings, List<String> facts) {}

    private final Path folder;
    private final Clock clock;
    private final String machine;
    private final CheckCodeFingerprint code = new CheckCodeFingerprint();

    PassedCheckCache(Path folder, JudgeEnvironment environment, Clock clock) {
        this.folder = folder;
        this.clock = clock;
        this.machine = List.of(
                        environment.sandbox(),
                        environment.toolchains().stream()
                                .map(each -> each.language() + " " + each.version())
                                .toList(),
                        CpuLimitCalibrator.processor(),
                        libraries())
                .toString();
    }

    /// The jar names on the class path, which include the libraries' versions.
    private static List<String> libraries() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> new File(entry).getName())
                .sorted()
                .toList();
    }

    /// Empty if a file can't be read; the check itself reports which.
    synchronized Optional<String> key(Inputs inputs) {
        try {
            var key = new Sha256Builder()
                    .add(machine)
                    .add(code.fingerprint(inputs.prover()))
                    .add(String.valueOf(inputs.folder().getFileName()))
                    .add(Sha256Builder.files(inputs.folder()));
            for (Path used : inputs.uses()) {
                key = key.add(Sha256Builder.files(used));
            }
            Path shared = inputs.folder().resolveSibling(SquashCatalog.LIBRARIES);
            return Optional.of((Files.isDirectory(shared) ? key.add(Sha256Builder.files(shared)) : key).hex());
        } catch (IOException | UncheckedIOException _) {
            return Optional.empty();
        }
    }

    /// Empty on a cache miss, or if the entry is corrupt.
    Optional<ContentCheckResult> find(String key) {
        try {
            Pass pass = Json.MAPPER.readValue(Files.readAllBytes(folder.resolve(key)), Pass.class);
            var facts = new ArrayList<>(pass.facts());
            facts.add("proved on " + pass.day() + ", and unchanged since; --again repeats it");
            return Optional.of(ContentCheckResult.passed(pass.warnings(), facts));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    void remember(String key, ContentCheckResult proof) {
        var pass = new Pass(LocalDate.now(clock).toString(), proof.warnings(), proof.facts());
        try {
            CacheFile.write(folder.resolve(key), Json.MAPPER.writeValueAsBytes(pass));
        } catch (IOException e) {
            log.warn("a proof can't be remembered in {}: {}", folder, e.getMessage());
        }
    }

    /// Evicts an entry, because a failure overrides an earlier pass with the same inputs.
    void forget(String key) {
        try {
            Files.deleteIfExists(folder.resolve(key));
        } catch (IOException e) {
            log.warn("a proof can't be deleted from {}: {}", folder, e.getMessage());
        }
    }
}
