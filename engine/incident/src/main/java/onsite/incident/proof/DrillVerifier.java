package onsite.incident.proof;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import onsite.catalog.Diagnostic;
import onsite.exercise.CheckDepth;
import onsite.exercise.Slug;
import onsite.incident.drill.ActionEffect;
import onsite.incident.drill.ActionType;
import onsite.incident.drill.AuthoredActionOutcome;
import onsite.incident.drill.Drill;
import onsite.incident.live.LiveShop;
import onsite.incident.live.ShopException;
import onsite.incident.live.ShopLauncher;
import onsite.runner.sandbox.BuildFolder;

/// Content check: runs each drill with every action that its author lists, and verifies that the alert fires and that
/// every clue appears.
///
/// Runs mostly wait, so many shops run in parallel, and actions share a run. A claim that fails there is retried in its
/// own shop, and only that result counts. If the host was overloaded then, the claim stays undecided, which isn't an
/// error.
public final class DrillVerifier {
    private static final int SHOPS_PER_CORE = 8;
    private static final long SHOP_BYTES = 700L << 20;
    private static final int SHOPS_WHEN_OVERLOADED = 8;
    private static final int OVERLOAD_PER_CORE = 4;

    /// The order in which to try actions. Those that leave the incident in place come first, harmful ones before
    /// the rest, because a server added by another action would cushion the harm.
    private static final List<ActionEffect> ORDER = List.of(
            ActionEffect.HURTS, ActionEffect.NOTHING, ActionEffect.RETURNS, ActionEffect.HELPS, ActionEffect.FIXES);

    /// @param diagnostics the file's claims that proved false
    /// @param undecided the claims that couldn't be checked, because the host was too busy
    /// @param text a readable report of all findings
    public record Report(Drill drill, List<Diagnostic> diagnostics, List<String> undecided, String text) {
        public Report {
            diagnostics = List.copyOf(diagnostics);
            undecided = List.copyOf(undecided);
        }
    }

    /// @param isSure false if the claim failed, but an overloaded host could explain that
    private record Result(VerificationRun.Finding finding, boolean isSure) {}

    private final ShopLauncher shops;
    private final Path scratch;
    private final Consumer<String> progress;
    private final int placesMax = places();
    private final Semaphore places = new Semaphore(placesMax, true);

    /// @param scratch a folder for the shops' files, which are deleted after each run
    public DrillVerifier(ShopLauncher shops, Path scratch) {
        this(shops, scratch, _ -> {});
    }

    /// @param progress gets a line for each finding when its run has ended, on any thread. A failed claim may still
    ///     be retried
    public DrillVerifier(ShopLauncher shops, Path scratch, Consumer<String> progress) {
        this.progress = progress;
        this.shops = shops;
        this.scratch = scratch;
    }

    private static int places() {
        var system = (com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        return Math.clamp(
                system.getTotalMemorySize() / SHOP_BYTES, 1, SHOPS_PER_CORE * system.getAvailableProcessors());
    }

    private static boolean overloaded() {
        var system = ManagementFactory.getOperatingSystemMXBean();
        return system.getSystemLoadAverage() > OVERLOAD_PER_CORE * system.getAvailableProcessors();
    }

    /// Waits for a free slot. An overloaded host gets only a few, because shops that starve each other prove
    /// nothing.
    private void awaitPlace() throws InterruptedException {
        while (overloaded() && placesMax - places.availablePermits() >= SHOPS_WHEN_OVERLOADED) {
            Thread.sleep(Duration.ofSeconds(1));
        }
        places.acquire();
        Thread.sleep(Duration.ofSeconds(1)); // about as long as a shop needs to start
    }

    /// Checks the drills. Takes several minutes, and hardly longer for many drills than for one.
    ///
    /// @param depth for `SOLUTIONS`, a drill gets one shop: the alert has to fire, and the first fix has to work
    public List<Report> of(List<Drill> drills, CheckDepth depth) throws InterruptedException {
        ExecutorService threads = Executors.newThreadPerTaskExecutor(
                Thread.ofPlatform().daemon().name("proof-", 1).factory());
        try {
            var runs = new HashMap<Slug, List<Future<List<Result>>>>();
            // First runs are the longest, so all of them start before the others.
            for (boolean first : List.of(true, false)) {
                for (Drill drill : drills) {
                    List<List<AuthoredActionOutcome>> all =
                            depth == CheckDepth.PROOF ? runs(drill) : List.of(List.of(repair(drill)));
                    boolean looks = first && depth == CheckDepth.PROOF;
                    for (List<AuthoredActionOutcome> run : first ? all.subList(0, 1) : all.subList(1, all.size())) {
                        awaitPlace();
                        runs.computeIfAbsent(drill.slug(), _ -> new ArrayList<>())
                                .add(threads.submit(() -> {
                                    try {
                                        return prove(drill, run, looks);
                                    } finally {
                                        places.release();
                                    }
                                }));
                    }
                }
            }
            var reports = new ArrayList<Report>();
            for (Drill drill : drills) {
                var results = new ArrayList<Result>();
                for (Future<List<Result>> run : runs.getOrDefault(drill.slug(), List.of())) {
                    results.addAll(run.get());
                }
                reports.add(report(drill, results));
            }
            return reports;
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        } finally {
            threads.shutdownNow();
        }
    }

    /// The first action that removes the cause, or else the one that helps most.
    private static AuthoredActionOutcome repair(Drill drill) {
        return Collections.max(drill.remedies(), Comparator.comparingInt(each -> ORDER.indexOf(each.effect())));
    }

    /// Groups a drill's actions into runs. A run ends with an action that fixes the incident, or changes it
    /// irreversibly.
    static List<List<AuthoredActionOutcome>> runs(Drill drill) {
        var runs = new ArrayList<List<AuthoredActionOutcome>>();
        var run = new ArrayList<AuthoredActionOutcome>();
        for (AuthoredActionOutcome remedy : drill.remedies().stream()
                .sorted(Comparator.comparingInt(each -> ORDER.indexOf(each.effect())))
                .toList()) {
            run.add(remedy);
            boolean leavesIncident = remedy.effect() == ActionEffect.NOTHING
                    || remedy.action().verb() == ActionType.RESTART
                    || VerificationRun.inverse(drill, remedy.action()).isPresent();
            // With an intermittent fault, each action takes minutes.
            if (remedy.effect() == ActionEffect.FIXES
                    || !leavesIncident
                    || (drill.periodSeconds() > 0 && run.size() == 2)) {
                runs.add(List.copyOf(run));
                run.clear();
            }
        }
        if (!run.isEmpty()) {
            runs.add(run);
        }
        return runs;
    }

    private List<Result> prove(Drill drill, List<AuthoredActionOutcome> remedies, boolean looks)
            throws InterruptedException, IOException {
        List<Result> shared = rehearse(drill, remedies, looks);
        if (shared.stream()
                .anyMatch(each ->
                        each.finding().remedy().isEmpty() && !each.finding().isTrue())) {
            shared = rehearse(drill, remedies, looks);
        }
        var results = new ArrayList<>(shared.stream()
                .filter(each -> each.finding().remedy().isEmpty())
                .toList());
        if (!results.getFirst().finding().isTrue()) {
            return results;
        }
        List<Result> proven = shared.stream()
                .filter(each ->
                        each.finding().remedy().isPresent() && each.finding().isTrue())
                .toList();
        results.addAll(proven);
        if (proven.size() < remedies.size()) {
            AuthoredActionOutcome doubted = remedies.get(proven.size());
            List<Result> alone = rehearse(drill, List.of(doubted), false);
            Result last = alone.getLast();
            boolean wasTried = last.finding().remedy().isPresent();
            results.add(
                    wasTried
                            ? last
                            : new Result(
                                    new VerificationRun.Finding(
                                            doubted.line(),
                                            VerificationRun.subject(doubted),
                                            false,
                                            "the incident didn't last long enough to try it",
                                            Optional.of(doubted)),
                                    last.isSure() && !overloaded()));
            if (proven.size() + 1 < remedies.size()) {
                results.addAll(prove(drill, remedies.subList(proven.size() + 1, remedies.size()), false));
            }
        }
        return results;
    }

    /// Performs one run. The first result is about the alert, or about why the shop didn't run.
    private List<Result> rehearse(Drill drill, List<AuthoredActionOutcome> remedies, boolean looks)
            throws InterruptedException, IOException {
        Path folder = Files.createTempDirectory(
                Files.createDirectories(scratch), drill.slug().text());
        try (LiveShop shop = shops.start(drill, folder)) {
            boolean wasOverloaded = overloaded();
            List<VerificationRun.Finding> findings = new VerificationRun(drill, shop).hold(remedies, looks);
            findings.forEach(each -> progress.accept("%s: %s%s: %s"
                    .formatted(drill.slug(), each.isTrue() ? "" : "in doubt: ", each.subject(), each.what())));
            boolean isSure = !wasOverloaded && !overloaded();
            return findings.stream()
                    .map(each -> new Result(each, each.isTrue() || isSure))
                    .toList();
        } catch (ShopException e) {
            progress.accept(drill.slug() + ": in doubt: " + e.sentence());
            var finding = new VerificationRun.Finding(0, "the shop", false, e.sentence(), Optional.empty());
            return List.of(new Result(finding, !(e.reason() == ShopException.Reason.BUSY && overloaded())));
        } finally {
            BuildFolder.discard(folder);
        }
    }

    private static Report report(Drill drill, List<Result> results) {
        var diagnostics = new LinkedHashSet<Diagnostic>();
        var undecided = new LinkedHashSet<String>();
        var lines = new LinkedHashSet<String>(List.of(drill.slug() + ": " + drill.name()));
        boolean hasRung = false;
        for (Result result : results.stream()
                .sorted(Comparator.comparingInt(each -> each.finding().line()))
                .toList()) {
            VerificationRun.Finding finding = result.finding();
            String sentence = finding.subject() + ": " + finding.what();
            if (finding.isTrue()) {
                boolean isPage = finding.line() == drill.alertLine();
                if (!isPage || !hasRung) {
                    lines.add("  ok        " + sentence);
                }
                hasRung |= isPage;
            } else if (result.isSure()) {
                lines.add("  UNTRUE    " + sentence);
                diagnostics.add(
                        new Diagnostic(drill.file(), finding.line(), "a real run contradicts this: " + sentence));
            } else {
                lines.add("  undecided " + sentence);
                undecided.add(sentence + " (the computer was too busy to be sure)");
            }
        }
        return new Report(drill, List.copyOf(diagnostics), List.copyOf(undecided), String.join("\n", lines));
    }
}
