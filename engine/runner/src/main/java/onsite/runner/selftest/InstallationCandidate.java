package onsite.runner.selftest;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import onsite.exercise.text.HumanFormat;
import onsite.runner.language.Installation;
import onsite.runner.language.LanguageHost;
import onsite.runner.sandbox.CacheFile;
import onsite.runner.sandbox.FileFingerprint;
import onsite.runner.sandbox.HostFailure;

/// An installation, and what its self-tests showed. The results are kept on disk for as long as its files stay the
/// same, so that a command doesn't repeat them at every start.
final class InstallationCandidate {
    private static final Pattern ERROR_LINE = Pattern.compile("^\\S*(?:Error|Exception)\\b.*: ");
    private static final int CAUSE_CHARACTERS_MAX = 400;

    final Installation installation;
    final LanguageHost host;

    private volatile Snapshot snapshot = Snapshot.of(List.of());

    private record Snapshot(List<Path> files, String fingerprint) {
        static Snapshot of(List<Path> files) {
            return new Snapshot(files, FileFingerprint.of(files));
        }
    }

    /// @param cause why it failed, on one line; empty if it passed
    record Result(String cause) {
        boolean passed() {
            return cause.isEmpty();
        }
    }

    InstallationCandidate(Installation installation, LanguageHost host) {
        this.installation = installation;
        this.host = host;
    }

    /// Lets [#hasChanged] notice a change before the first result, too.
    void watch() {
        try {
            if (snapshot.files().isEmpty()) {
                snapshot = Snapshot.of(installation.files());
            }
        } catch (IOException | UncheckedIOException _) {
            // The next call tries again, and its self-test reports the cause.
        }
    }

    /// Whether its files have changed since its last result.
    boolean hasChanged() {
        Snapshot before = snapshot;
        return !FileFingerprint.of(before.files()).equals(before.fingerprint());
    }

    /// @throws IOException if the machine is at fault, as with a full disk
    Result run(SelfTest test) throws IOException, InterruptedException {
        var result = new Result("");
        try {
            test.run(installation, host);
        } catch (IOException | UncheckedIOException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            if (isFaultOfMachine(e)) {
                throw e;
            }
            result = new Result(cause(e));
        }
        snapshot = Snapshot.of(installation.files()); // only now, because the first run creates some
        return result;
    }

    private boolean isFaultOfMachine(Exception failure) {
        return !Files.isWritable(host.builds())
                || !Files.isWritable(host.toolchains())
                || HostFailure.behind(failure)
                        .filter(HostFailure::stopsEveryToolchain)
                        .isPresent();
    }

    /// The innermost message. Of a stack trace, that's the line that names the error.
    private static String cause(Throwable failure) {
        if (failure.getCause() != null) {
            return cause(failure.getCause());
        }
        String message = Objects.requireNonNullElse(failure.getMessage(), "").strip();
        if (message.isEmpty()) {
            return "it failed without a message";
        }
        List<String> errors = message.lines().filter(ERROR_LINE.asPredicate()).toList();
        String line = errors.isEmpty() ? message.replaceAll("\\s+", " ") : errors.getLast();
        return HumanFormat.truncate(line, CAUSE_CHARACTERS_MAX);
    }

    /// The stored result, unless the installation has changed since.
    Optional<Result> recall(SelfTest test) throws IOException {
        snapshot = Snapshot.of(installation.files());
        String header = snapshot.fingerprint() + "\n";
        try {
            String stored = Files.readString(fileFor(test));
            return stored.startsWith(header)
                    ? Optional.of(new Result(stored.substring(header.length())))
                    : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    void store(SelfTest test, Result result) throws IOException {
        String text = snapshot.fingerprint() + "\n" + result.cause();
        CacheFile.write(fileFor(test), text.getBytes(StandardCharsets.UTF_8));
    }

    private Path fileFor(SelfTest test) {
        int key = Objects.hash(
                installation.name(),
                host.sandbox().description(),
                test.source(),
                System.getProperty("os.version"),
                System.getProperty("user.name"));
        String name = test.language().id() + "-" + test.capability().label() + "-" + Integer.toHexString(key);
        return host.toolchains().resolve("self-tests").resolve(name);
    }
}
