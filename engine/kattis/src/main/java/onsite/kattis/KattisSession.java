package onsite.kattis;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import onsite.exercise.Language;
import onsite.runner.ExecutionSlot;
import onsite.runner.language.Compilation;
import onsite.runner.language.StdioLanguage;
import onsite.runner.language.StdioProgram;
import onsite.runner.run.RunLimits;

/// A package with its validators compiled, ready to run submissions.
final class KattisSession implements AutoCloseable {
    private static final int PROCESSES = 64;

    private final KattisPackage.Contents pack;
    private final ExecutionSlot slot;
    private final List<CustomValidator> validators = new ArrayList<>();

    private KattisSession(KattisPackage.Contents pack, ExecutionSlot slot) {
        this.pack = pack;
        this.slot = slot;
    }

    /// @throws UnusablePackageException if a validator can't be built
    static KattisSession open(KattisPackage pack, ExecutionSlot slot)
            throws UnusablePackageException, IOException, InterruptedException {
        var session = new KattisSession(pack.contents(), slot);
        boolean opened = false;
        try {
            for (ProgramSource source : session.pack.validators()) {
                session.validators.add(CustomValidator.build(source, session.pack, slot));
            }
            opened = true;
            return session;
        } finally {
            if (!opened) {
                session.close();
            }
        }
    }

    KattisPackage.Contents pack() {
        return pack;
    }

    List<CustomValidator> validators() {
        return List.copyOf(validators);
    }

    /// @param files the submission's own; the package's are added
    Compilation<StdioProgram> build(Language language, SortedMap<String, String> files, Optional<String> entry)
            throws IOException, InterruptedException {
        StdioLanguage support = slot.languages().of(language);
        Optional<String> missing = support.missing();
        if (missing.isPresent()) {
            throw new IOException(language.label() + " is not installed here: " + missing.get());
        }
        var all = new TreeMap<>(files);
        all.putAll(pack.included().getOrDefault(language, new TreeMap<>()));
        return support.build(all, entry, pack.limits().memoryBytes());
    }

    /// Runs a submission on the tests, at most until one ends in Judge Error.
    TestGroupRunner run(
            StdioProgram program, Language language, Duration cpu, boolean everyTest, Consumer<TestOutcome> done)
            throws IOException, InterruptedException {
        TestCaseRunner one = oneTest(program, language, cpu);
        var walk = new TestGroupRunner(pack.tests(), pack.scoring(), everyTest, one::run, done);
        walk.run();
        return walk;
    }

    TestCaseRunner oneTest(StdioProgram program, Language language, Duration cpu) {
        var allowance = new RunLimits(
                cpu,
                cpu.multipliedBy(3).plusSeconds(7),
                pack.limits().memoryBytes(),
                pack.limits().outputBytes(),
                PROCESSES);
        return new TestCaseRunner(pack, validators, slot.runner(), program, language, allowance);
    }

    @Override
    public void close() {
        validators.forEach(CustomValidator::close);
    }
}
