package onsite.runner.selftest;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.exercise.Language;
import onsite.exercise.Signature;
import onsite.exercise.Submission;
import onsite.runner.language.Compilation;
import onsite.runner.language.LanguageHost;
import onsite.runner.language.LanguageSupport;
import onsite.runner.language.Program;
import onsite.runner.language.StdioLanguage;
import onsite.runner.language.StdioProgram;
import onsite.runner.language.Toolchain;
import onsite.runner.sandbox.BrokenToolchainException;

/// A language that runs code only in an installation that has passed its self-test. Thread-safe.
public record TestedLanguage(Language language, InstallationSelector selector) implements LanguageSupport {
    /// Describes the installation in use, or before any test, the first one found. Runs no test, so pages may ask.
    @Override
    public Toolchain toolchain() {
        Optional<InstallationCandidate> shown = inUse().or(selector::first);
        if (shown.isEmpty()) {
            boolean isBroken = !selector.unusable().isEmpty();
            return new Toolchain(
                    language, Optional.empty(), Optional.empty(), selector.installAdvice(), List.of(), isBroken);
        }
        Toolchain found = shown.get().installation.toolchain();
        var remarks = new LinkedHashSet<>(selector.unusable());
        for (Capability capability : Capability.of(language)) {
            latest(capability).ifPresent(selection -> remarks.addAll(remarks(selection)));
        }
        remarks.addAll(found.remarks());
        boolean isBroken = latest(Capability.SOLUTIONS)
                .filter(selection -> selection.working().isEmpty())
                .isPresent();
        return new Toolchain(language, found.version(), found.home(), "", List.copyOf(remarks), isBroken);
    }

    private List<String> remarks(InstallationSelector.Selection selection) {
        var remarks = new ArrayList<>(selection.whyNotTerminals().stream().toList());
        remarks.addAll(selection.failures());
        if (!remarks.isEmpty() && selection.working().isPresent()) {
            InstallationCandidate working = selection.working().get();
            String sandbox = selector.isInFallback(working) ? " under Landlock" : "";
            remarks.add("Onsite falls back to " + working.installation.name() + sandbox + ".");
        }
        return remarks;
    }

    /// For a verdict: names the version in use if it isn't the terminal's, and says why. Otherwise, it's empty.
    public String fallbackNote() {
        List<Capability> tested = Stream.of(Capability.SOLUTIONS, Capability.PROGRAMS, Capability.NETWORKING)
                .filter(capability -> latest(capability).isPresent())
                .toList();
        List<String> notes = tested.stream().map(this::fallbackOf).distinct().toList();
        if (notes.size() == 1) {
            return notes.getFirst().isEmpty() ? "" : "Onsite ran your code on " + notes.getFirst();
        }
        return tested.stream()
                .filter(capability -> !fallbackOf(capability).isEmpty())
                .map(capability -> "For " + capability.label() + ", Onsite uses " + fallbackOf(capability))
                .collect(Collectors.joining(" "));
    }

    private String fallbackOf(Capability capability) {
        return latest(capability)
                .flatMap(selection -> selection
                        .whyNotTerminals()
                        .map(why ->
                                selection.working().orElseThrow().installation.name() + ", because " + why))
                .orElse("");
    }

    private Optional<InstallationSelector.Selection> latest(Capability capability) {
        return selector.latest(new SelfTest(language, capability));
    }

    private Optional<InstallationCandidate> inUse() {
        return Capability.of(language).stream()
                .flatMap(capability -> latest(capability).stream())
                .flatMap(selection -> selection.working().stream())
                .findFirst();
    }

    /// The feature releases that code would run on now, such as `Python 3.15`. Notices an upgrade, and runs no test.
    public Set<String> releases() {
        return selector.releases();
    }

    /// The host of the installation in use; empty until one has passed a test.
    public Optional<LanguageHost> host() {
        return inUse().map(candidate -> candidate.host);
    }

    /// Runs a self-test even if it has passed before. Afterward, [#toolchain] has the cause of each failure.
    ///
    /// @return whether any installation passed
    public boolean retest(Capability capability) throws IOException, InterruptedException {
        return selector.retest(new SelfTest(language, capability)).working().isPresent();
    }

    /// Returns a function that tells whether the selected installation has changed since this call. The very first
    /// selection is no change.
    public BooleanSupplier watchSelection(Capability capability) {
        Optional<InstallationSelector.Selection> before = latest(capability);
        return () -> before.isPresent()
                && !before.get().working().equals(latest(capability).flatMap(InstallationSelector.Selection::working));
    }

    /// A sentence about damage to the installation in use that its self-tests can't see.
    public Optional<String> hiddenDamage() throws InterruptedException {
        Optional<InstallationCandidate> working = inUse();
        return working.isPresent() ? working.get().installation.hiddenDamage() : Optional.empty();
    }

    private InstallationCandidate require(Capability capability) throws IOException, InterruptedException {
        InstallationSelector.Selection selection = selector.select(new SelfTest(language, capability));
        if (selection.working().isPresent()) {
            return selection.working().get();
        }
        if (selection.failures().isEmpty()) {
            throw new BrokenToolchainException(
                    "Onsite can't run " + language.label() + ": " + selector.installAdvice());
        }
        throw new BrokenToolchainException("Onsite didn't run your code, because "
                + selection.failures().getFirst() + " Repair or replace it, and check with ./onsite doctor.");
    }

    @Override
    public LanguageSupport current() throws IOException, InterruptedException {
        return require(Capability.SOLUTIONS).installation;
    }

    @Override
    public Compilation<Program> compile(Submission submission, Signature signature)
            throws IOException, InterruptedException {
        return current().compile(submission, signature);
    }

    @Override
    public Compilation<Program> compileForRecording(Submission submission, Signature signature)
            throws IOException, InterruptedException {
        return require(Capability.DEBUGGER).installation.compileForRecording(submission, signature);
    }

    /// @param capability `PROGRAMS` or `NETWORKING`
    public StdioLanguage stdio(Capability capability) {
        if (!language.isCore()) {
            throw language.notCore();
        }
        return new Stdio(this, capability);
    }

    @Override
    public void warmUp() throws IOException, InterruptedException {
        if (selector.first().isEmpty()) {
            return;
        }
        Optional<InstallationCandidate> working =
                selector.select(new SelfTest(language, Capability.SOLUTIONS)).working();
        if (working.isPresent()) {
            working.get().installation.warmUp();
        }
    }

    @Override
    public void close() {
        selector.close();
    }

    private record Stdio(TestedLanguage tested, Capability capability) implements StdioLanguage {
        @Override
        public Optional<String> missing() {
            return tested.selector.first().isPresent()
                    ? Optional.empty()
                    : Optional.of(tested.selector.installAdvice());
        }

        @Override
        public Compilation<StdioProgram> build(
                SortedMap<String, String> files, Optional<String> entry, long memoryBytes)
                throws IOException, InterruptedException {
            InstallationCandidate working = tested.require(capability);
            StdioLanguage builder = working.installation.stdio(capability == Capability.NETWORKING);
            Compilation<StdioProgram> built = builder.build(files, entry, memoryBytes);
            return built instanceof Compilation.Done(StdioProgram program)
                    ? new Compilation.Done<>(program.in(working.host.sandbox()))
                    : built;
        }
    }
}
