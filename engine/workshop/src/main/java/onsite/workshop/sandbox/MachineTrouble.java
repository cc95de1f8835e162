package onsite.workshop.sandbox;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.exercise.Submission;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Failures that are the fault of neither the candidate nor Onsite. They never lead to a verdict.
public enum MachineTrouble {
    DISK("the disk is full. Free some space", "no space left|quota exceeded|printf: i/o error"),
    PERMISSION(
            "it can't access one of its own files. Check the permissions of its folders",
            "permission denied|accessdeniedexception|read-only file system"),
    MISSING_FILE(
            "one of its own files is missing. Restart Onsite",
            "no such file|nosuchfileexception|: not found"),
    RESOURCES(
            "this computer is out of processes or file handles. Close other programs",
            "cannot fork|resource temporarily unavailable|too many open files"),
    PAUSE(
            "this computer kept pausing or stopping it. Close other programs",
            "was killed repeatedly");

    private static final Logger LOG = LoggerFactory.getLogger(MachineTrouble.class);

    /// Compiling Go's standard library needs about this much.
    private static final long ROOM_BYTES_MIN = 200_000_000;

    private final String causeAndRemedy;
    private final String symptoms;

    MachineTrouble(String causeAndRemedy, String symptoms) {
        this.causeAndRemedy = causeAndRemedy;
        this.symptoms = symptoms;
    }

    public String sentence() {
        return "Onsite couldn't judge your code, because " + causeAndRemedy + ", and try again.";
    }

    /// @param message of the operating system or a tool; never what a submission printed
    public static Optional<MachineTrouble> in(String message) {
        String lower = message.toLowerCase(Locale.ROOT);
        return Stream.of(values())
                .filter(each -> Stream.of(each.symptoms.split("\\|")).anyMatch(lower::contains))
                .findFirst();
    }

    public static Optional<MachineTrouble> behind(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .flatMap(each -> in(each.toString()).stream())
                .findFirst();
    }

    /// Tells the candidate why there's no verdict. Logs a stack trace only if it may be our bug.
    public static String explain(Throwable failure, Submission submission) {
        Optional<MachineTrouble> trouble = behind(failure);
        if (trouble.isPresent()) {
            LOG.warn("{} can't be judged: {}", submission.exercise(), failure.getMessage());
            return trouble.get().sentence();
        }
        LOG.error("{} can't be judged", submission.exercise(), failure);
        return "Onsite couldn't run your code: " + failure.getMessage();
    }

    /// A warning, if verdicts are likely to fail for want of this folder.
    public static Optional<String> foreseenIn(Path folder) {
        if (!Files.isWritable(folder)) {
            return Optional.of("Onsite can't write to " + folder + ": change its permissions");
        }
        long free = folder.toFile().getUsableSpace();
        return Optional.of(
                        "only "
                                + free / 1_000_000
                                + " MB are free for "
                                + folder
                                + ": free some space")
                .filter(_ -> free < ROOM_BYTES_MIN);
    }
}
