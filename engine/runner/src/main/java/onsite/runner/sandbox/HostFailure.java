package onsite.runner.sandbox;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.exercise.Judgement;
import onsite.exercise.Submission;
import onsite.exercise.Verdict;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Failures of the host machine, such as a full disk, that are the fault of neither the candidate nor Onsite. They
/// never lead to a verdict.
public enum HostFailure {
    DISK("the disk is full. Free some space", "no space left|quota exceeded|printf: i/o error"),
    PERMISSION(
            "it can't access one of its own files. Check the permissions of its folders",
            "permission denied|accessdeniedexception|read-only file system"),
    MISSING_FILE("one of its own files is missing. Restart Onsite", "no such file|nosuchfileexception|: not found"),
    RESOURCES(
            "this computer is out of processes or file handles. Close other programs",
            "cannot fork|resource temporarily unavailable|too many open files"),
    NO_EXEC(
            "its data folder is on a disk that doesn't allow programs (noexec). Set ONSITE_HOME to another folder",
            "may not be executed"),
    START("the sandbox didn't start. Run ./onsite doctor", "the sandbox did not start"),
    PAUSE("this computer kept pausing or stopping it. Close other programs", "was killed repeatedly");

    private static final Logger LOG = LoggerFactory.getLogger(HostFailure.class);

    /// Compiling Go's standard library needs about this much.
    private static final long ROOM_BYTES_MIN = 200_000_000;

    private static final Pattern FAILED_START = Pattern.compile(
            "(?:(?:bwrap|setpriv|nsenter): |\\S*sh: (?:line )?\\d+: (?:exec: |ulimit: |Cannot fork)).*");

    private final String causeAndRemedy;
    private final String symptoms;

    HostFailure(String causeAndRemedy, String symptoms) {
        this.causeAndRemedy = causeAndRemedy;
        this.symptoms = symptoms;
    }

    public String sentence() {
        return "Onsite couldn't judge your code, because " + causeAndRemedy + ", and try again.";
    }

    /// Whether it would stop any toolchain, so that it's pointless to try another.
    public boolean stopsEveryToolchain() {
        return this == DISK || this == RESOURCES || this == NO_EXEC || this == PAUSE;
    }

    /// @param message from the operating system or a tool; never a submission's output
    public static Optional<HostFailure> in(String message) {
        String lower = message.toLowerCase(Locale.ROOT);
        return Stream.of(values())
                .filter(each -> Stream.of(each.symptoms.split("\\|")).anyMatch(lower::contains))
                .findFirst();
    }

    public static Optional<HostFailure> behind(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .flatMap(each -> in(each.toString()).stream())
                .findFirst();
    }

    /// The reason, if a process ended before the sandbox had started its program. A submission that
    /// imitates this only loses its verdict.
    ///
    /// @param errors the beginning of its standard error
    public static Optional<String> failedStart(ExitStatus exit, String errors) {
        Matcher line = FAILED_START.matcher(errors);
        return exit.status() != 0 && line.lookingAt()
                ? Optional.of("the sandbox did not start: " + line.group())
                : Optional.empty();
    }

    /// @throws IOException after a [#failedStart]
    public static void requireStarted(ExitStatus exit, String errors) throws IOException {
        Optional<String> reason = failedStart(exit, errors);
        if (reason.isPresent()) {
            throw new IOException(reason.get());
        }
    }

    /// Tells the candidate why there's no verdict. Logs a stack trace only if it may be our bug.
    public static String explain(Throwable failure, Submission submission) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof BrokenToolchainException) {
                return String.valueOf(cause.getMessage());
            }
        }
        Optional<HostFailure> hostFailure = behind(failure);
        if (hostFailure.isPresent()) {
            LOG.warn("{} can't be judged: {}", submission.exercise(), failure.getMessage());
            return hostFailure.get().sentence();
        }
        LOG.error("{} can't be judged", submission.exercise(), failure);
        return "Onsite couldn't run your code: " + failure.getMessage();
    }

    /// Whether this judgement has no verdict because of the machine.
    public static boolean prevented(Judgement judgement) {
        String message = judgement.failure().map(Judgement.Failure::message).orElse("");
        return judgement.verdict() == Verdict.JUDGE_ERROR
                && Stream.of(values()).anyMatch(each -> message.contains(each.sentence()));
    }

    /// A warning if a problem with this folder is likely to make judging fail.
    public static Optional<String> foreseenIn(Path folder) {
        if (!Files.isWritable(folder)) {
            return Optional.of("Onsite can't write to " + folder + ": change its permissions");
        }
        if (forbidsPrograms(folder)) {
            return Optional.of(folder + " is on a disk that doesn't allow programs (noexec): Go needs another folder");
        }
        long free = folder.toFile().getUsableSpace();
        if (free >= ROOM_BYTES_MIN) {
            return Optional.empty();
        }
        return Optional.of("only " + free / 1_000_000 + " MB are free for " + folder + ": free some space");
    }

    private static boolean forbidsPrograms(Path folder) {
        try {
            Path probe = Files.createTempFile(folder, "probe", ".tmp");
            boolean forbidden = probe.toFile().setExecutable(true) && !Files.isExecutable(probe);
            Files.delete(probe);
            return forbidden;
        } catch (IOException _) {
            return false; // a full disk has its own warning
        }
    }
}
