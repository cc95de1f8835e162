package onsite.systemdesign.session;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import onsite.catalog.yaml.ErrorSink;
import onsite.simulation.design.Architecture;
import onsite.systemdesign.drawing.DiagramShapeExtractor;
import onsite.systemdesign.faults.CandidateDesign;
import onsite.systemdesign.routes.Decision;
import onsite.systemdesign.routes.StatedRoutes;
import onsite.systemdesign.routes.UnderstoodDesign;

/// The design of one interview as it stands: the drawing, and what the candidate has said about it.
public final class CurrentDesign {

    private final DesignSession session;
    private final DesignProgress progress;

    /// Reading a drawing takes milliseconds, and a page needs the result many times.
    private final Map<List<Object>, Optional<UnderstoodDesign>> understood = new ConcurrentHashMap<>();

    CurrentDesign(DesignSession session, DesignProgress progress) {
        this.session = session;
        this.progress = progress;
    }

    /// Returns the design, ready to simulate; empty if it's invalid, or the interview isn't simulated.
    public Optional<CandidateDesign> drawn(ErrorSink mistakes) {
        if (!session.isSimulated()) {
            return Optional.empty();
        }

        return understood()
                .or(() -> UnderstoodDesign.of(
                        progress.drawing, progress.stated, session.interview(), session.scale(), mistakes))
                .map(design -> design.design().missing(session.review().unanswered(design)));
    }

    /// Returns another drawing as a repair would read it, with what the candidate has said about theirs. Empty if it's
    /// invalid.
    public Optional<CandidateDesign> changedTo(String drawing, ErrorSink mistakes) {
        return UnderstoodDesign.of(drawing, progress.stated, session.interview(), session.scale(), mistakes)
                .map(UnderstoodDesign::design);
    }

    /// Empty if the drawing is invalid, or the interview isn't simulated.
    public Optional<UnderstoodDesign> understood() {
        return session.isSimulated() ? understood(progress.drawing, progress.stated) : Optional.empty();
    }

    private Optional<UnderstoodDesign> understood(String drawing, StatedRoutes stated) {
        return understood.computeIfAbsent(
                List.of(drawing, stated),
                _ -> UnderstoodDesign.of(drawing, stated, session.interview(), session.scale(), (_, _) -> {}));
    }

    /// The calls by request type, with only the candidate's own settings. Empty if the drawing is invalid.
    public Optional<Architecture> asMeant() {
        return understood().map(UnderstoodDesign::asMeant);
    }

    /// Whether another run would simulate a different design than the last one.
    public boolean hasChangedSinceRun() {
        Optional<Architecture> then = progress.lastRun
                .flatMap(run -> understood(run.drawing(), run.stated()))
                .map(UnderstoodDesign::asMeant);
        return !then.equals(asMeant());
    }

    /// What a repair has to know about the design, besides its drawing.
    public List<DesignEvent> eventsForRepair() {
        List<DesignEvent> copied = new ArrayList<>();
        understood().ifPresent(design -> {
            design.routes().forEach((request, steps) -> {
                if (design.meant().isStated(request)) {
                    copied.add(new DesignEvent.Walk(new DesignEvent.Route(request, steps)));
                }
            });
            progress.stated.decisions().forEach(each -> copied.add(new DesignEvent.Settle(each)));
            copied.add(session.review().confirmation(false));
        });
        return copied;
    }

    /// The words from which a model took a route; empty if the route is a guess, or the candidate's own.
    public List<String> quotesFor(String request) {
        return Optional.ofNullable(progress.stated.routes().get(request))
                .filter(StatedRoutes.Route::byModel)
                .map(_ -> progress.routeQuotes.getOrDefault(request, List.of()))
                .orElse(List.of());
    }

    /// Whether the candidate has set it on the page.
    public boolean isEntered(Decision.Subject subject) {
        return progress.stated.isEntered(subject);
    }

    public boolean hasDrawn() {
        return DiagramShapeExtractor.of(progress.drawing)
                .map(shapes -> !shapes.isEmpty())
                .orElse(true);
    }
}
