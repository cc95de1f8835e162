package onsite.systemdesign.grading;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.Call;
import onsite.simulation.design.CallStep;
import onsite.simulation.design.Component;
import onsite.simulation.design.RequestKind;
import onsite.systemdesign.ComponentServiceTimes;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.ScaleParameters;
import onsite.systemdesign.drawing.DiagramShapeExtractor;
import onsite.systemdesign.drawing.DrawingAnnotations;
import onsite.systemdesign.faults.CandidateDesign;
import onsite.systemdesign.routes.RouteWording;
import onsite.systemdesign.routes.UnderstoodDesign;

/// Describes a drawing in sentences, for a reader who doesn't know the format or its defaults.
final class DrawingDescription {
    private DrawingDescription() {}

    /// The routes, and only those settings that the candidate set. A model's notes aren't the candidate's words.
    static String of(UnderstoodDesign design, String drawing, ScaleParameters scale) {
        List<String> lines = new ArrayList<>(List.of(new RouteWording(design, scale).all()));
        for (DiagramShapeExtractor.Shape shape : design.meant().drawn().shapes()) {
            for (DiagramShapeExtractor.Arrow arrow : shape.arrows()) {
                String fallback =
                        arrow.setting("fallback").isEmpty() ? "" : ", falling back to " + arrow.setting("fallback");
                if (!arrow.policy().isEmpty() || !fallback.isEmpty()) {
                    lines.add("Set on the arrow from %s to %s: %s."
                            .formatted(
                                    shape.label(),
                                    MetricFormat.label(arrow.to()),
                                    (arrow.policy() + fallback).replaceFirst("^, ", "")));
                }
            }
        }
        design.decisions().stream().filter(each -> !each.isByModel()).forEach(each -> lines.add(each.sentence()));
        var annotations = new DrawingAnnotations(drawing);
        Set<String> entrances = design.design().architecture().requests().stream()
                .map(RequestKind::entry)
                .collect(Collectors.toSet());
        Stream.of(annotations.unsimulated(entrances), annotations.all())
                .filter(text -> !text.isEmpty())
                .forEach(lines::add);
        return String.join("\n", lines).strip();
    }

    /// For interviews that ended before the interviewer took notes.
    ///
    /// @param design after `CallsByRequestType.split`
    /// @param drawing its text
    static String of(Architecture design, String drawing) {
        List<String> lines = new ArrayList<>();
        for (RequestKind type : design.requests()) {
            lines.add("Each “%s” request enters at %s.".formatted(type.name(), label(design, type.entry())));
            for (Component part : design.components().values()) {
                String calls = Stream.concat(part.calls().stream(), part.misses().stream())
                        .filter(step -> step.calls().getFirst().isFor(type.name()))
                        .map(step -> describe(design, step))
                        .collect(Collectors.joining("; then it "));
                if (!calls.isEmpty()) {
                    String when =
                            ComponentServiceTimes.isCache(CandidateDesign.kind(part)) ? "On a miss or a write, " : "";
                    lines.add("- " + when + MetricFormat.label(part.name()) + " " + calls + ".");
                }
            }
        }
        var annotations = new DrawingAnnotations(drawing);
        Stream.of(annotations.unsimulated(Set.of()), annotations.all())
                .filter(text -> !text.isEmpty())
                .forEach(lines::add);
        return String.join("\n", lines);
    }

    private static String describe(Architecture design, CallStep step) {
        return step.calls().stream().map(call -> clause(design, call)).collect(Collectors.joining(", or "));
    }

    private static String clause(Architecture design, Call call) {
        List<String> words = new ArrayList<>();
        String callee = label(design, call.to());
        words.add(call.waits() ? "waits for " + callee : "calls " + callee + " without waiting");
        if (call.share() < 1) {
            words.add("for " + MetricFormat.share(call.share()).toLowerCase(Locale.ROOT) + " of requests");
        }
        if (call.parallel()) {
            words.add("at the same time as the next call");
        }
        if (call.keyed()) {
            words.add("with an idempotency key");
        }
        if (Double.isFinite(call.patience().timeout())) {
            words.add("with a timeout of " + MetricFormat.time(call.patience().timeout()));
        }
        if (call.patience().retries() > 0) {
            words.add(call.keyed() ? "with retries" : "with retries but no idempotency key");
        }
        call.patience().fallback().ifPresent(other -> words.add("falling back to " + label(design, other)));
        if (!call.patience().required()) {
            words.add("and carries on if that fails");
        }
        return String.join(", ", words);
    }

    private static String label(Architecture design, String name) {
        return MetricFormat.label(name) + " ("
                + CandidateDesign.kind(design.component(name)).id() + ")";
    }
}
