package onsite.app.exercises.incident;

import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import onsite.app.platform.lifecycle.ExerciseType;
import onsite.app.platform.registry.ContentCheckTask.Found;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.catalog.Diagnostic;
import onsite.exercise.CheckDepth;
import onsite.incident.drill.Drill;
import onsite.incident.live.ShopLauncher;
import onsite.incident.proof.DrillVerifier;
import onsite.runner.ProgramRunner;

/// Verifies drills for `content check`. Verification mostly waits, so the first call verifies all selected drills
/// concurrently. Thread-safe.
final class DrillBatchVerifier implements ExerciseType.Verifier<Drill> {
    private final SharedProgramRunner shared;
    private final Set<Drill> chosen = new LinkedHashSet<>();
    private final List<DrillVerifier.Report> reports = new ArrayList<>();

    DrillBatchVerifier(SharedProgramRunner shared) {
        this.shared = shared;
    }

    @Override
    public synchronized void select(Drill drill) {
        chosen.add(drill);
    }

    @Override
    public synchronized Found verify(Drill drill, CheckDepth depth) throws InterruptedException {
        select(drill);
        reports.forEach(report -> chosen.remove(report.drill()));
        if (!chosen.isEmpty()) {
            ProgramRunner runner = shared.runner();
            var shops = new ShopLauncher(runner, Clock.systemUTC());
            var proof = new DrillVerifier(shops, runner.cache().resolve("builds"));
            reports.addAll(proof.of(List.copyOf(chosen), depth));
        }
        DrillVerifier.Report report = reports.stream()
                .filter(each -> each.drill().equals(drill))
                .findFirst()
                .orElseThrow();
        return new Found(
                report.diagnostics().stream().map(Diagnostic::toString).toList(),
                report.undecided(),
                report.text().lines().skip(1).map(String::strip).toList());
    }
}
