package onsite.app.incident;

import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import onsite.app.practice.ExerciseCheck;
import onsite.app.practice.ExerciseCheck.Found;
import onsite.app.submissions.SharedWorkshop;
import onsite.catalog.Diagnostic;
import onsite.exercise.CheckDepth;
import onsite.incident.drill.Drill;
import onsite.incident.drill.Drills;
import onsite.incident.live.Shops;
import onsite.incident.proof.Proof;
import onsite.workshop.Workshop;

/// What `content check` does with drills. A proof mostly waits, so the first check proves all
/// drills that were chosen, side by side. Thread-safe.
final class DrillProofs {
    private final SharedWorkshop shared;
    private final Set<Drill> chosen = new LinkedHashSet<>();
    private final List<Proof.Report> reports = new ArrayList<>();

    DrillProofs(SharedWorkshop shared) {
        this.shared = shared;
    }

    ExerciseCheck check(Drill drill, Path content) {
        return ExerciseCheck.of(Incidents.id(drill), content, Drills.FOLDER, getClass(), depth -> found(drill, depth))
                .whenChosen(() -> choose(drill));
    }

    private synchronized void choose(Drill drill) {
        chosen.add(drill);
    }

    private synchronized Found found(Drill drill, CheckDepth depth) throws InterruptedException {
        choose(drill);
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
