package onsite.runner.selftest;

import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import onsite.runner.language.Installation;
import onsite.runner.language.LanguageDefinition;
import onsite.runner.language.LanguageHost;
import onsite.runner.language.Lazy;
import onsite.runner.language.Toolchain;
import onsite.runner.language.VersionQueries;
import onsite.runner.sandbox.OutsideSignals;

/// Selects the first installation of a runtime that passes a [SelfTest], and selects again when its files change.
/// Thread-safe.
public final class InstallationSelector implements AutoCloseable {
    private static final int CLOSING_SECONDS_MAX = 5;

    private final LanguageDefinition definition;
    private final LanguageHost best;
    private final Lazy<Optional<LanguageHost>> fallback;
    private final Lazy<String> advice;
    private final Map<SelfTest, Selection> selections = new ConcurrentHashMap<>();
    private final ReentrantLock testing = new ReentrantLock();

    private volatile CandidateList candidates;

    /// The candidates before the last change. Submissions may still be running in them.
    private volatile Optional<CandidateList> retired = Optional.empty();

    private volatile boolean closed;

    /// @param working empty if every candidate failed
    /// @param failures a sentence for each compiler or interpreter that failed
    /// @param whyNotTerminals a sentence, if `working` isn't the version that the terminal uses
    record Selection(
            Optional<InstallationCandidate> working, List<String> failures, Optional<String> whyNotTerminals) {}

    /// @param fallback the next best sandbox, which is opened only if it's needed
    public InstallationSelector(
            LanguageDefinition definition, LanguageHost best, Lazy<Optional<LanguageHost>> fallback) {
        this.definition = definition;
        this.best = best;
        this.fallback = fallback;
        this.advice = new Lazy<>(() -> definition.installAdvice(best));
        this.candidates = new CandidateList(definition, best, fallback);
    }

    /// The installation that's tried first; empty if there's none. Tests nothing.
    Optional<InstallationCandidate> first() {
        return candidates.get(0);
    }

    /// What to do if there's no [#first].
    String installAdvice() {
        if (!unusable().isEmpty()) {
            return String.join(" ", unusable()) + " Repair it, or install a newer one.";
        }
        List<String> tooOld = candidates.queries().tooOld();
        return advice.getUnchecked()
                + (tooOld.isEmpty() ? "" : " (found, but too old: " + String.join("; ", tooOld) + ")");
    }

    /// A sentence for each program so far that couldn't even describe itself.
    List<String> unusable() {
        return candidates.queries().failures();
    }

    /// The last selection, if there was one. Tests nothing.
    Optional<Selection> latest(SelfTest test) {
        return Optional.ofNullable(selections.get(test));
    }

    /// The [releases][Installation#release] that code would run on now. There can be several, because each test has its
    /// own selection. Tests and selects nothing, and starts a process only if files have changed.
    Set<String> releases() {
        List<InstallationCandidate> selected = selections.values().stream()
                .flatMap(selection -> selection.working().stream())
                .distinct()
                .toList();
        var releases = new HashSet<String>();
        for (InstallationCandidate candidate :
                selected.isEmpty() ? first().stream().toList() : selected) {
            candidate.watch();
            Optional<Installation> current = candidate.hasChanged()
                    ? definition.installations(best, new VersionQueries()).findFirst()
                    : Optional.of(candidate.installation);
            current.map(Installation::release).ifPresent(releases::add);
        }
        return releases;
    }

    /// Runs the test only where it has no valid result. If every candidate failed last time, it tries them again.
    Selection select(SelfTest test) throws IOException, InterruptedException {
        Selection known = selections.get(test);
        if (known != null
                && known.working().isPresent()
                && !known.working().get().hasChanged()) {
            return known;
        }
        return select(test, true);
    }

    /// Ignores stored results.
    Selection retest(SelfTest test) throws IOException, InterruptedException {
        return select(test, false);
    }

    private Selection select(SelfTest test, boolean recalls) throws IOException, InterruptedException {
        testing.lockInterruptibly();
        try {
            if (candidates.hasChanged() || hasOnlyFailed(test)) {
                searchAgain();
            }
            Selection selection = firstWorking(test, recalls);
            selections.put(test, selection);
            return selection;
        } finally {
            if (closed) {
                candidates.close(); // what was started in the meantime
            }
            testing.unlock();
        }
    }

    /// If so, nothing is running, and the user may have installed something since.
    private boolean hasOnlyFailed(SelfTest test) {
        return selections.containsKey(test)
                && selections.values().stream().allMatch(each -> each.working().isEmpty());
    }

    private void searchAgain() throws IOException {
        best.libraries().forget();
        selections.clear();
        retired.ifPresent(CandidateList::close);
        retired = Optional.of(candidates);
        candidates = new CandidateList(definition, best, fallback);
    }

    private Selection firstWorking(SelfTest test, boolean recalls) throws IOException, InterruptedException {
        var failures = new LinkedHashMap<Toolchain, String>();
        boolean recalledFailure = false;
        for (int i = 0; candidates.get(i).isPresent(); i++) {
            InstallationCandidate candidate = candidates.get(i).orElseThrow();
            Optional<InstallationCandidate.Result> recalled = recalls ? candidate.recall(test) : Optional.empty();
            InstallationCandidate.Result result = recalled.isPresent() ? recalled.get() : runAndStore(candidate, test);
            if (result.passed()) {
                return new Selection(
                        Optional.of(candidate), List.copyOf(failures.values()), whyNotTerminals(candidate, failures));
            }
            recalledFailure |= recalled.isPresent();
            // Of one compiler's failures, the last linker's says the most: the first one may never have suited it.
            if (!isInFallback(candidate)) {
                String cause = result.cause().replaceFirst("\\.?$", ".");
                failures.put(
                        candidate.installation.toolchain(),
                        candidate.installation.name() + " fails Onsite's self-test: " + cause);
            }
        }
        // A stored failure is only a shortcut to a working installation, never a reason to give up.
        return recalledFailure
                ? firstWorking(test, false)
                : new Selection(Optional.empty(), List.copyOf(failures.values()), Optional.empty());
    }

    /// Another linker or sandbox is still the same version.
    private Optional<String> whyNotTerminals(InstallationCandidate working, Map<Toolchain, String> failures) {
        Toolchain first = first().orElseThrow().installation.toolchain();
        boolean isSame = first.version().equals(working.installation.toolchain().version());
        return candidates.queries().firstRejection().or(() -> Optional.ofNullable(isSame ? null : failures.get(first)));
    }

    private InstallationCandidate.Result runAndStore(InstallationCandidate candidate, SelfTest test)
            throws IOException, InterruptedException {
        long deaths = OutsideSignals.deathsSoFar();
        InstallationCandidate.Result result = candidate.run(test);
        if (!result.passed() && !closed && OutsideSignals.deathsSoFar() != deaths) {
            result = candidate.run(test);
        }
        if (closed) { // which killed the test
            throw new IOException("the judge is closed");
        }
        candidate.store(test, result);
        return result;
    }

    boolean isInFallback(InstallationCandidate candidate) {
        return !candidate.host.equals(best);
    }

    @Override
    public void close() {
        closed = true;
        candidates.close();
        retired.ifPresent(CandidateList::close);
        awaitRunningTest();
    }

    /// Nothing may write to the cache after [#close].
    private void awaitRunningTest() {
        try {
            if (testing.tryLock(CLOSING_SECONDS_MAX, TimeUnit.SECONDS)) {
                testing.unlock();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
