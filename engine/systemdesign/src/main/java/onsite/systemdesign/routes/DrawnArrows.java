package onsite.systemdesign.routes;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.simulation.design.ComponentKind;
import onsite.systemdesign.drawing.ClientArrow;
import onsite.systemdesign.drawing.DiagramShapeExtractor;
import onsite.systemdesign.drawing.DiagramShapeExtractor.Shape;
import onsite.systemdesign.drawing.PartType;

/// Tells what the candidate wrote on a drawing from what the format fills in.
public record DrawnArrows(List<Shape> shapes, List<ClientArrow> fromClients) {
    public static final DrawnArrows NONE = new DrawnArrows(List.of(), List.of());

    public static DrawnArrows of(String drawing) {
        return new DrawnArrows(
                DiagramShapeExtractor.of(drawing).orElse(List.of()),
                ClientArrow.all(drawing).stream()
                        .filter(ClientArrow::startsAtClients)
                        .toList());
    }

    Optional<Shape> shape(String part) {
        return shapes.stream().filter(shape -> shape.name().equals(part)).findFirst();
    }

    private Stream<DiagramShapeExtractor.Arrow> between(String from, String to) {
        return shape(from).stream()
                .flatMap(shape -> shape.arrows().stream())
                .filter(arrow -> arrow.to().equals(to));
    }

    /// Whether an arrow connects two boxes, in either direction.
    public boolean connects(String one, String other) {
        return Stream.concat(between(one, other), between(other, one)).findAny().isPresent();
    }

    boolean sets(Decision.Name name, String from, String to) {
        return between(from, to).anyMatch(name::isSetOn);
    }

    /// Empty if there's none.
    String label(String from, String to) {
        Stream<String> labels = from.equals(RouteStep.CLIENTS)
                ? fromClients.stream().filter(arrow -> arrow.to().equals(to)).map(ClientArrow::label)
                : between(from, to).map(arrow -> arrow.setting("label"));
        return labels.collect(Collectors.joining(" ")).strip();
    }

    /// Whether the label of an arrow has the request's name in it.
    boolean names(String request, String from, String to) {
        return mentions(label(from, to), request);
    }

    static boolean mentions(String words, String request) {
        return Pattern.compile("(?i)\\b" + Pattern.quote(request) + "(e?s|ing)?\\b")
                .matcher(words)
                .find();
    }

    boolean hasSize(String part) {
        return shape(part)
                .filter(it -> it.has("machines") || it.has("servers") || it.isCluster())
                .isPresent();
    }

    boolean hasHeadroom(String part) {
        return shape(part).filter(it -> it.has("headroom")).isPresent();
    }

    /// Whether the candidate picked another kind than the one that the board takes from the name.
    boolean hasChosenKind(String part) {
        ComponentKind byName = PartType.guess(part).map(PartType::kind).orElse(ComponentKind.SERVICE);
        return shape(part).filter(it -> it.type().kind() != byName).isPresent();
    }
}
