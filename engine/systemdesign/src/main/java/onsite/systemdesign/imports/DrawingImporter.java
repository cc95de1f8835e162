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
import onsite.systemdesign.imports.ImportedDrawing.Flow;
import onsite.systemdesign.imports.ImportedDrawing.Group;

/// Adds a drawing to a design, and keeps what's already there. It writes names, kinds, arrows and words. It leaves
/// every decision open that the drawing doesn't state, such as whether a caller waits.
public final class DrawingImporter {
    /// The start of a design that can be simulated. A drawing has no load of its own.
    public static final String ASSUMED_LOAD = "load: {rate: 100/s}\n";

    private static final String CLIENTS = DiagramLayout.CLIENTS;

    /// Each edit reads the whole design again.
    private static final int TEXT_MAX = 100_000;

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
    /// @param flow how to lay it out if it has no positions
    /// @param notice what was left out or assumed; may be empty
    public record Result(String text, List<String> added, Map<String, Position> positions, Flow flow, String notice) {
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
                        + drawing.groups().stream()
                                .filter(group -> !group.title().isEmpty())
                                .count()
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
            remarks.add("Onsite couldn't read " + Phrases.listed(skipped) + ".");
        }
        remarks.addAll(drawing.remarks());
        graph.parts().forEach(this::addPart);
        askAboutGuesses();
        if (isFirst) {
            graph.entry().ifPresent(this::enterAt);
        }
        graph.calls().forEach(this::addCall);
        addNotes();
        if (added.isEmpty()) {
            remarks.addFirst("This drawing has no parts or notes.");
            throw new IllegalArgumentException(String.join(" ", remarks));
        }
        return new Result(text, added, positions, drawing.flow(), String.join(" ", remarks));
    }

    private void askAboutGuesses() {
        List<String> clients = graph.clients().stream()
                .map(BoxText::of)
                .filter(box -> !box.isClient())
                .map(BoxText::name)
                .distinct()
                .toList();
        ask(
                clients,
                "Is %s a client? Onsite assumed so. If not, add it as a part.",
                "Are %s clients? Onsite assumed so. If one isn't, add it as a part.");
        List<String> services = graph.parts().stream()
                .filter(box -> !BoxText.of(box).hasKnownType())
                .map(box -> name(box.id()))
                .toList();
        ask(
                services,
                "Is %s a service? Onsite assumed so. If not, change its kind.",
                "Are %s services? Onsite assumed so. If one isn't, change its kind.");
    }

    private void ask(List<String> subjects, String aboutOne, String aboutMany) {
        if (!subjects.isEmpty()) {
            remarks.add((subjects.size() == 1 ? aboutOne : aboutMany).replace("%s", Phrases.names(subjects)));
        }
    }

    private void addPart(Box box) {
        BoxText words = BoxText.of(box);
        List<String> taken = DiagramShapeExtractor.names(text);
        String name = words.name();
        for (int number = 2; taken.contains(name); number++) {
            name = words.name() + " " + number;
        }
        text = DiagramEditor.add(text, name, words.type(), isSketch).text();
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
            text = DiagramEditor.addCall(text, from, to, call.label());
        }
    }

    /// Words that have no other place on the board go on sticky notes.
    private void addNotes() {
        drawing.notes().forEach(note -> addNote(note.text(), note.at()));
        List<Box> clients = graph.clients();
        List<String> words = clients.stream()
                .map(box -> box.text().isBlank() ? BoxText.of(box).name() : oneLine(box.text()))
                .distinct()
                .toList();
        boolean isJustClients = words.size() == 1
                && words.getFirst().matches("\\S+")
                && BoxText.of(words.getFirst()).isClient();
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
            } else if (group.members().isEmpty() || !BoxText.of(group.title()).isClient()) {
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
        if (text.length() > TEXT_MAX) {
            throw new IllegalArgumentException(
                    "This drawing has too much text: the limit is 100,000 characters. Copy only the part that you need.");
        }
        added.add(id);
        at.ifPresent(position -> positions.put(id, position));
    }

    private String name(String id) {
        return names.getOrDefault(id, id);
    }

    private static String oneLine(String text) {
        return text.replaceAll("\\s+", " ").strip();
    }
}
