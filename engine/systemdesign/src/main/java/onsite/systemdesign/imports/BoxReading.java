package onsite.systemdesign.imports;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import onsite.systemdesign.drawing.DiagramLayout;
import onsite.systemdesign.imports.ImportedDrawing.Box;
import onsite.systemdesign.imports.ImportedDrawing.Role;

/// How [DrawingImporter] reads a box.
///
/// @param isGuess whether neither its words nor its picture say so
/// @param callees the names of the parts that it calls
public record BoxReading(Box box, String name, Role role, boolean isGuess, List<String> callees) {

    /// One for each box, in the drawing's order.
    ///
    /// @throws IllegalArgumentException with a sentence if the drawing is too large
    public static List<BoxReading> of(ImportedDrawing drawing) {
        var graph = new CallGraph(drawing);
        Set<Box> clients = Set.copyOf(graph.clients());
        Map<String, String> names = new HashMap<>(Map.of(DiagramLayout.CLIENTS, "the clients"));
        drawing.boxes().forEach(box -> names.put(box.id(), BoxText.of(box).name()));
        return drawing.boxes().stream()
                .map(box -> {
                    BoxText words = BoxText.of(box);
                    Stream<String> called = clients.contains(box)
                            ? drawing.links().stream()
                                    .filter(link -> link.from().equals(box.id()))
                                    .map(ImportedDrawing.Link::to)
                            : graph.calls().stream()
                                    .filter(call -> call.from().equals(box.id()))
                                    .map(CallGraph.Call::to);
                    List<String> callees = called.filter(names::containsKey)
                            .map(names::get)
                            .distinct()
                            .toList();
                    return clients.contains(box)
                            ? new BoxReading(
                                    box, words.name(), new ImportedDrawing.Client(), !words.isClient(), callees)
                            : new BoxReading(
                                    box,
                                    words.name(),
                                    new ImportedDrawing.Part(words.type().kind()),
                                    !words.hasKnownType(),
                                    callees);
                })
                .toList();
    }
}
