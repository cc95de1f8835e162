package onsite.systemdesign.imports;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import onsite.systemdesign.drawing.ClientArrow;
import onsite.systemdesign.drawing.DiagramEditor;
import onsite.systemdesign.drawing.DiagramLayout;
import onsite.systemdesign.drawing.DiagramLayout.Position;
import onsite.systemdesign.drawing.DiagramNotes;
import onsite.systemdesign.drawing.DiagramShapeExtractor;
import onsite.systemdesign.drawing.PartSettings;
import onsite.systemdesign.imports.CallGraph.Call;
import onsite.systemdesign.imports.ImportedDrawing.Box;
import onsite.systemdesign.imports.ImportedDrawing.Group;

/// Adds a drawing to a design, and keeps what's already there. It writes names, kinds, arrows and words. It leaves
/// every decision open that the drawing doesn't state, such as whether a caller waits.
public final class DrawingImporter {
    private static final String CLIENTS = DiagramLayout.CLIENTS;

    private final ImportedDrawing drawing;
    private final CallGraph graph;
    private final boolean isSketch;
    private final Map<String, String> names = new HashMap<>(Map.of(CLIENTS, CLIENTS));
    private final List<String> added = new ArrayList<>();
    private final Map<String, Position> positions = new LinkedHashMap<>();
    private final List<String> remarks = new ArrayList<>();
    private String text;

    /// @param text the design, without positions
    /// @param added the ids of the new shapes, including the clients if the design had no parts
    /// @param positions where the drawing had them; may lack some or all
    /// @param notice what was left out or assumed; may be empty
    public record Result(String text, List<String> added, Map<String, Position> positions, String notice) {
        public Result {
            added = List.copyOf(added);
            positions = Map.copyOf(positions);
        }
    }

    private DrawingImporter(String text, ImportedDrawing drawing, boolean isSketch) {
        this.text = text;
        this.drawing = drawing;
        this.isSketch = isSketch;
        graph = new CallGraph(drawing);
    }

    /// @param text a design without positions; may be empty
    /// @param isSketch see [PartSettings]
    /// @throws IllegalArgumentException with a sentence if there's nothing to add, too much, or invalid YAML
    public static Result into(String text, ImportedDrawing drawing, boolean isSketch) {
        var importer = new DrawingImporter(text, drawing, isSketch);
        if (drawing.boxes().size()
                        + importer.graph.calls().size()
                        + drawing.notes().size()
                > ImportedDrawing.SIZE_MAX) {
            throw ImportedDrawing.tooLarge();
        }
        return importer.run();
    }

    private Result run() {
        boolean isFirst = DiagramShapeExtractor.names(text).isEmpty();
        List<String> skipped = new ArrayList<>(drawing.skipped());
        skipped.addAll(ImportedDrawing.counted(
                graph.dropped().size(), "an arrow that ends where it starts", "arrows that end where they start"));
        if (!skipped.isEmpty()) {
            remarks.add("Onsite couldn't read " + listed(skipped) + ".");
        }
        graph.parts().forEach(this::addPart);
        if (isFirst) {
            graph.entry().ifPresent(this::enterAt);
        }
        graph.calls().forEach(this::addCall);
        addNotes();
        if (added.isEmpty()) {
            remarks.addFirst("This drawing has no parts or notes.");
            throw new IllegalArgumentException(String.join(" ", remarks));
        }
        return new Result(text, added, positions, String.join(" ", remarks));
    }

    private void addPart(Box box) {
        BoxText words = BoxText.of(box.text());
        List<String> taken = DiagramShapeExtractor.names(text);
        String name = words.name();
        for (int number = 2; taken.contains(name); number++) {
            name = words.name() + " " + number;
        }
        text = DiagramEditor.add(text, name, words.type(box.isCylinder()), isSketch)
                .text();
        if (!words.details().isEmpty()) {
            text = new PartSettings(isSketch).set(text, name, "note", words.details());
        }
        names.put(box.id(), name);
        place(name, box.at());
    }

    /// A design always has clients, and they always call something.
    private void enterAt(String id) {
        text = DiagramEditor.enter(text, "", name(id));
        place(CLIENTS, graph.clients().stream().findFirst().flatMap(Box::at));
        if (graph.calls().stream()
                .noneMatch(call -> call.from().equals(CLIENTS) && call.to().equals(id))) {
            remarks.add("The drawing doesn't show where requests start, so the clients call " + name(id) + ".");
        }
    }

    private void addCall(Call call) {
        String from = name(call.from());
        String to = name(call.to());
        if (from.equals(to)) {
            addNote(call.label().isEmpty() ? "" : "Between clients: " + call.label(), Optional.empty());
        } else if (ClientArrow.isBetween(from, to)) {
            var arrow = new ClientArrow(from, to, call.label());
            text = arrow.addTo(text);
            text = call.label().isEmpty() ? text : arrow.saveIn(text);
        } else {
            // The editor may assume that nobody waits for a queue, but the drawing doesn't say so.
            text = DiagramEditor.connect(text, from, to, true);
            text = call.label().isEmpty() ? text : DiagramEditor.setCall(text, from, to, "label", call.label());
        }
    }

    /// Words that have no other place on the board go on sticky notes.
    private void addNotes() {
        drawing.notes().forEach(note -> addNote(note.text(), note.at()));
        List<Box> clients = graph.clients();
        List<String> words =
                clients.stream().map(box -> oneLine(box.text())).distinct().toList();
        boolean isJustClients = words.size() == 1 && words.getFirst().matches("\\S+");
        if (!words.isEmpty() && !isJustClients) {
            addNote("Clients: " + String.join(", ", words), Optional.empty());
        }
        for (Group group : drawing.groups()) {
            List<String> members = group.members().stream()
                    .filter(names::containsKey)
                    .map(this::name)
                    .toList();
            if (!group.title().isEmpty() && !members.isEmpty()) {
                addNote(oneLine(group.title()) + ": " + String.join(", ", members), group.at());
            } else if (group.members().isEmpty()) {
                addNote(group.title(), group.at());
            }
        }
        graph.dropped().forEach(link -> addNote(link.label(), Optional.empty()));
    }

    private void addNote(String words, Optional<Position> at) {
        String printable = words.replaceAll("[\\p{Cc}\\p{Cs}\\p{Cn}\\p{Zl}\\p{Zp}&&[^\\n]]", " ");
        if (!printable.isBlank()) {
            Set<String> taken = DiagramNotes.of(text).keySet();
            int number = 1;
            while (taken.contains("@note " + number)) {
                number++;
            }
            text = DiagramNotes.set(text, "@note " + number, printable);
            place("@note " + number, at);
        }
    }

    private void place(String id, Optional<Position> at) {
        added.add(id);
        at.ifPresent(position -> positions.put(id, position));
    }

    private String name(String id) {
        return names.getOrDefault(id, id);
    }

    private static String oneLine(String text) {
        return text.replaceAll("\\s+", " ").strip();
    }

    private static String listed(List<String> phrases) {
        int last = phrases.size() - 1;
        return last == 0
                ? phrases.getFirst()
                : String.join(", ", phrases.subList(0, last)) + " and " + phrases.getLast();
    }
}
