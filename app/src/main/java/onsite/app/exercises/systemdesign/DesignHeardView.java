package onsite.app.exercises.systemdesign;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.text.RecordJson;
import onsite.interviewer.Observation;
import onsite.systemdesign.RequestType;
import onsite.systemdesign.drawing.DiagramLayout;
import onsite.systemdesign.estimates.Estimate;
import onsite.systemdesign.routes.Decision;
import onsite.systemdesign.routes.OpenQuestion;
import onsite.systemdesign.routes.RouteStep;
import onsite.systemdesign.routes.RouteWording;
import onsite.systemdesign.routes.UnderstoodDesign;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignSession;

/// The view model of “What I heard”: the interviewer's notes, with what it takes to correct them.
public record DesignHeardView(DesignSession now) {
    public record Note(String id, String name, String words, String quote) {}

    /// @param pairs the ends of its steps as JSON, for the board to light up
    /// @param steps ends with an empty one, to fill in
    /// @param awaited how many steps come before the answer
    public record Route(
            String request, String words, String pairs, List<RouteStep> steps, long awaited, boolean first) {}

    public record Setting(String words, String quote, OpenQuestion question) {}

    public boolean isInReview() {
        return now.review().pending().isPresent();
    }

    /// The estimates that count once the candidate confirms them.
    public List<Note> proposals() {
        if (now.sheet().areEstimatesFrozen()) {
            return List.of();
        }
        List<Note> notes = new ArrayList<>();
        for (Estimate estimate : now.interview().estimates()) {
            now.observations()
                    .estimate(estimate.id())
                    .filter(heard ->
                            !heard.evidence().counts() && !heard.calculation().isEmpty())
                    .ifPresent(heard -> notes.add(new Note(
                            estimate.id(),
                            estimate.label(),
                            now.sheet().resultOf(heard),
                            heard.evidence().quote())));
        }
        return List.copyOf(notes);
    }

    /// Empty unless the event is a model's note that counts, and that the candidate may see.
    Optional<String> words(DesignEvent event) {
        return switch (event) {
            case DesignEvent.Observe(Observation.Estimate heard)
            when heard.evidence().counts() ->
                now.interview().estimates().stream()
                        .filter(each -> each.id().equals(heard.id()))
                        .map(each -> each.label() + ": " + now.sheet().resultOf(heard))
                        .findFirst();
            case DesignEvent.Observe(Observation.Description heard) ->
                descriptions().stream()
                        .filter(note -> note.id().equals(heard.topic()))
                        .map(Note::name)
                        .findFirst();
            case DesignEvent.Settle(Decision decision)
            when !decision.evidence().quote().isEmpty() -> Optional.of(decision.sentence());
            default -> Optional.empty();
        };
    }

    /// Only the API and the tables. The other topics would give away questions that are yet to come.
    public List<Note> descriptions() {
        return Stream.of(description(DesignDrafts.API, "API"), description(DesignDrafts.DATA, "Tables"))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Note> description(String topic, String name) {
        return now.observations()
                .description(topic)
                .map(heard ->
                        new Note(topic, name, heard.summary(), heard.evidence().quote()));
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
                        routes.isEmpty()));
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
