package onsite.systemdesign.session;

import java.util.List;
import java.util.Optional;
import onsite.debrief.Quotes;
import onsite.systemdesign.routes.Decision;
import onsite.systemdesign.routes.Evidence;
import onsite.systemdesign.routes.RouteNotes;
import onsite.systemdesign.routes.StatedRoutes;

/// Records what the candidate has said, corrected and confirmed about their design.
///
/// Correcting a misunderstanding takes back the failed run that rested on it. Any other change is a fix, so the failed
/// run stays.
record RouteRecorder(DesignSession session, DesignProgress progress) {
    void trace(DesignEvent.Trace trace) {
        StatedRoutes before = progress.stated;
        progress.stated = before.noted(trace.notes(), trace.source(), progress.drawing);
        if (progress.stated.decisions().stream().anyMatch(each -> wasOverlooked(each, before))) {
            strikeFailedRun();
        }
    }

    void relay(RouteNotes notes) {
        progress.stated = progress.stated.amended(notes, progress.drawing);
        notes.routes()
                .forEach((request, steps) -> progress.routeQuotes.put(
                        request,
                        steps.stream()
                                .map(RouteNotes.Step::quote)
                                .filter(quote -> !quote.isEmpty())
                                .distinct()
                                .toList()));
    }

    /// Whether the candidate had said it before the run, and the notes didn't have it.
    private boolean wasOverlooked(Decision decision, StatedRoutes before) {
        if (!decision.isByModel()
                || before.decisions().stream()
                        .anyMatch(old -> old.subject().overlaps(decision.subject())
                                && old.value().equals(decision.value()))) {
            return false;
        }
        List<String> saidBefore = session.discussion().messages().stream()
                .limit(progress.lastRun.map(DesignProgress.Version::messages).orElse(0))
                .map(DesignDiscussion.Message::text)
                .toList();
        return Quotes.isEvidence(decision.evidence().quote(), saidBefore);
    }

    void settle(Decision decision) {
        boolean correctsNote = progress.stated.decisions().stream()
                .anyMatch(old -> old.evidence().source() == Evidence.Source.NOTED
                        && old.subject().overlaps(decision.subject())
                        && !old.value().equals(decision.value()));
        boolean wasOverlooked = wasOverlooked(decision, progress.stated);
        progress.stated = progress.stated.with(decision);
        if (wasOverlooked || (correctsNote && decision.evidence().equals(Evidence.ENTERED))) {
            strikeFailedRun();
        }
    }

    private void strikeFailedRun() {
        boolean isSameDrawing = progress.lastRun
                .filter(run -> run.drawing().equals(progress.drawing))
                .isPresent();
        if (isSameDrawing) {
            progress.current.filter(session.results()::failed).ifPresent(progress.runs::strike);
        }
    }

    void sayBack() {
        progress.saidBack = Optional.of(new DesignProgress.Version(
                progress.drawing,
                progress.stated,
                session.discussion().messages().size()));
    }

    /// The interviewer only says back the routes that are new, and the settings that are merely proposed.
    private void agree(DesignProgress.Version saidBack, List<String> routes) {
        if (saidBack.drawing().equals(progress.drawing)) {
            routes.stream()
                    .filter(route -> !progress.confirmedRoutes.contains(route))
                    .forEach(progress.agreedRoutes::add);
        }
        for (Decision each : saidBack.stated().decisions()) {
            if (!each.evidence().counts()) {
                progress.agreedNotes.add(new Decision(
                        each.subject(), each.value(), each.evidence().confirmed()));
            }
        }
    }

    void confirm(DesignEvent.Confirm confirmed) {
        if (progress.pendingTrial.isPresent()) {
            progress.saidBack.ifPresent(it -> agree(it, confirmed.routes()));
            progress.stated = progress.stated.confirmed();
        }
        progress.pendingTrial = Optional.empty();
        progress.confirmedRoutes = confirmed.routes();
        progress.skipped.addAll(confirmed.skipped());
    }
}
