package onsite.app.incident;

import onsite.app.lifecycle.ExerciseType;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import onsite.app.practice.ExerciseCheck.Found;
import onsite.app.submissions.SharedWorkshop;
import onsite.catalog.Diagnostic;
import onsite.exercise.CheckDepth;
import onsite.incident.drill.Drill;
import onsite.incident.live.Shops;
import onsite.incident.proof.Proof;
import onsite.workshop.Workshop;

/// Verifies drills for `content check`. Verification mostly waits, so the first call verifies all selected drills
/// concurrently. Thread-safe.
final class DrillProofs implements ExerciseType.Verifier<Drill> {
    private final SharedWorkshop shared;
    private final Set<Drill> chosen = new LinkedHashSet<>();
    private final List<Proof.Report> reports = new ArrayList<>();

    DrillProofs(SharedWorkshop shared) {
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
            Workshop workshop = shared.workshop();
            var shops = new Shops(workshop, Clock.systemUTC());
            var proof = new Proof(shops, workshop.cache().resolve("builds"));
            reports.addAll(proof.of(List.copyOf(chosen), depth));
        }
        Proof.Report report = reports.stream()
                .filter(each -> each.drill().equals(drill))
                .findFirst()
                .orElseThrow();
        return new Found(
                report.diagnostics().stream().map(Diagnostic::toString).toList(),
                report.undecided(),
                report.text().lines().skip(1).map(String::strip).toList());
    }
}
