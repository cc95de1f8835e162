package onsite.app.exercises.systemdesign;

import java.util.ArrayList;
import java.util.List;
import onsite.app.platform.text.RecordJson;
import onsite.systemdesign.RequestType;
import onsite.systemdesign.drawing.DiagramLayout;
import onsite.systemdesign.routes.OpenQuestion;
import onsite.systemdesign.routes.RouteStep;
import onsite.systemdesign.routes.RouteWording;
import onsite.systemdesign.routes.UnderstoodDesign;
import onsite.systemdesign.session.DesignSession;

/// The view model of how the simulator reads a design, with what it takes to correct that.
public record DesignHeardView(DesignSession now) {
    /// @param pairs the ends of its steps as JSON, for the board to light up
    /// @param steps ends with an empty one, to fill in
    /// @param awaited how many steps come before the answer
    /// @param quotes the words from which a model took it; may be empty
    public record Route(
            String request,
            String words,
            String pairs,
            List<RouteStep> steps,
            long awaited,
            boolean first,
            List<String> quotes) {}

    public record Setting(String words, String quote, OpenQuestion question) {}

    public boolean isInReview() {
        return now.review().pending().isPresent();
    }

    public List<Route> routes() {
        List<Route> routes = new ArrayList<>();
        now.design().understood().ifPresent(design -> {
            for (RequestType type : now.interview().requests()) {
                List<RouteStep> steps = new ArrayList<>(design.editable(type.id()));
                List<List<String>> pairs = steps.stream()
                        .map(step -> List.of(onBoard(step.from()), step.to()))
                        .toList();
                long awaited = steps.stream().filter(RouteStep::beforeReply).count();
                steps.add(RouteStep.Action.CALLS.step(
                        steps.isEmpty() ? RouteStep.CLIENTS : steps.getLast().to(), "", false));
                routes.add(new Route(
                        type.id(),
                        new RouteWording(design, now.scale()).route(type),
                        RecordJson.write(pairs),
                        steps,
                        awaited,
                        routes.isEmpty(),
                        now.design().quotesFor(type.id())));
            }
        });
        return routes;
    }

    private static String onBoard(String name) {
        return name.equals(RouteStep.CLIENTS) ? DiagramLayout.CLIENTS : name;
    }

    /// Whether the routes come from the drawing alone.
    public boolean areRoutesGuessed() {
        return !now.hasRun()
                && now.design()
                        .understood()
                        .filter(design -> design.routes().keySet().stream().noneMatch(design.meant()::isStated))
                        .isPresent();
    }

    public List<String> parts() {
        return now.design().understood().map(UnderstoodDesign::parts).orElse(List.of());
    }

    public List<String> remarks() {
        return now.design()
                .understood()
                .map(design -> new RouteWording(design, now.scale()).remarks())
                .orElse(List.of());
    }

    public List<Setting> settings() {
        return now.design().understood().stream()
                .flatMap(design -> design.decisions().stream()
                        .map(each -> new Setting(
                                each.sentence(), each.evidence().quote(), OpenQuestion.about(each.subject(), design))))
                .toList();
    }

    /// They can still be answered.
    public List<OpenQuestion> skippedQuestions() {
        return now.review().skipped();
    }
}
