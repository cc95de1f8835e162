package onsite.kattis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.exercise.Language;
import onsite.exercise.Verdict;
import onsite.runner.ExecutionSlot;
import onsite.runner.language.Compilation;

/// Determines a package's CPU time limit: the stated one, or a multiple of the time that its slowest must-pass
/// submission takes on this machine. Cached per package version.
record TimeLimitResolver(ExecutionSlot slot) {
    private static final Duration LONGEST = Duration.ofSeconds(30);
    private static final Duration UNKNOWN = Duration.ofSeconds(10);

    /// @param notes receives a sentence if the limit is a guess
    Duration of(KattisSession session, List<String> notes) throws IOException, InterruptedException {
        KattisLimits limits = session.pack().limits();
        if (limits.time().isPresent()) {
            return limits.time().get();
        }
        Path folder = Files.createDirectories(slot.cache().resolve("kattis-limits"));
        Path remembered = folder.resolve(session.pack().version());
        Optional<Limit> before = read(remembered);
        if (before.isPresent()) {
            notes.addAll(before.get().notes());
            return before.get().time();
        }
        var tooSlow = new ArrayList<String>();
        Optional<Long> slowest = slowestMicros(session, tooSlow);
        if (slowest.isEmpty()) {
            notes.add("no accepted submission in Java, Python or Go says how long a test may take: "
                    + RunFailure.shown(UNKNOWN)
                    + " of CPU time are given");
            return UNKNOWN;
        }
        var limit = new Limit(limit(limits, slowest.get()), tooSlow);
        Files.writeString(remembered, limit.written());
        notes.addAll(limit.notes());
        return limit.time();
    }

    /// A cached time limit.
    ///
    /// @param notes sentences on why it's a guess
    private record Limit(Duration time, List<String> notes) {
        String written() {
            return time.toMillis() + "\n" + String.join("\n", notes);
        }
    }

    /// The slowest time multiplied by the factor, rounded up to the resolution.
    static Duration limit(KattisLimits limits, long slowestMicros) {
        double step = limits.timeResolution().toNanos() / 1e3;
        double steps = Math.max(1, Math.ceil(slowestMicros * limits.timeFactor() / step));
        return Duration.ofNanos((long) (steps * step * 1e3));
    }

    private static Optional<Limit> read(Path remembered) {
        try {
            List<String> lines = Files.exists(remembered) ? Files.readAllLines(remembered) : List.of();
            return lines.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Limit(
                            Duration.ofMillis(Long.parseLong(lines.getFirst().strip())),
                            lines.subList(1, lines.size())));
        } catch (IOException | NumberFormatException e) {
            return Optional.empty(); // it is measured anew
        }
    }

    private Optional<Long> slowestMicros(KattisSession session, List<String> tooSlow)
            throws IOException, InterruptedException {
        var times = new ArrayList<Long>();
        for (KattisSubmission submission : session.pack().submissions()) {
            if (submission.forTimeLimit()
                    && submission.source().language() instanceof ProgramSource.SourceLanguage.Known(var language)
                    && slot.languages().of(language).missing().isEmpty()) {
                slowest(submission.path(), outcomes(session, submission, language), tooSlow)
                        .ifPresent(times::add);
            }
        }
        return times.stream().max(Long::compare);
    }

    private static List<TestOutcome> outcomes(KattisSession session, KattisSubmission submission, Language language)
            throws IOException, InterruptedException {
        var build = session.build(language, submission.source().files(), submission.entry());
        if (!(build instanceof Compilation.Done(var program))) {
            return List.of();
        }
        try (program) {
            return session.run(program, language, LONGEST, true, outcome -> {}).outcomes();
        }
    }

    /// The CPU time of the slowest test. A test that timed out counts as at least [#LONGEST].
    ///
    /// @param tooSlow receives a sentence if one did
    static Optional<Long> slowest(String path, List<TestOutcome> outcomes, List<String> tooSlow) {
        outcomes.stream()
                .filter(TimeLimitResolver::wasTooSlow)
                .findFirst()
                .ifPresent(outcome -> tooSlow.add(
                        "submissions/%s takes longer than %s on %s, and the time limit is reckoned as if it took that"
                                .formatted(
                                        path,
                                        RunFailure.shown(LONGEST),
                                        outcome.test().name())));
        return outcomes.stream()
                .map(outcome -> wasTooSlow(outcome)
                        ? Math.max(LONGEST.toMillis() * 1_000, outcome.cpuMicros())
                        : outcome.cpuMicros())
                .max(Long::compare);
    }

    private static boolean wasTooSlow(TestOutcome outcome) {
        return outcome.verdict() == Verdict.TIME_LIMIT_EXCEEDED;
    }
}
