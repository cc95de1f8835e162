package onsite.app.platform.drawing;

import io.javalin.http.Context;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.exercise.KebabCaseEnum;
import onsite.simulation.design.ComponentKind;
import onsite.systemdesign.drawing.ClientArrow;
import onsite.systemdesign.drawing.DiagramCopier;
import onsite.systemdesign.drawing.DiagramEditor;
import onsite.systemdesign.drawing.DiagramLayout;
import onsite.systemdesign.drawing.DiagramLayout.Position;
import onsite.systemdesign.drawing.DiagramMerge;
import onsite.systemdesign.drawing.DiagramNotes;
import onsite.systemdesign.drawing.DiagramShapeExtractor;
import onsite.systemdesign.drawing.DiagramShapeExtractor.Arrow;
import onsite.systemdesign.drawing.PaletteComponent;
import onsite.systemdesign.drawing.PartSettings;
import onsite.systemdesign.drawing.PartType;
import onsite.systemdesign.imports.DrawingImporter;
import onsite.systemdesign.imports.DrawingReader;
import onsite.systemdesign.imports.ImportedDrawing;

/// Applies one of the whiteboard's edits to a design's YAML. The field `what` names the edit, and `at` its subject.
public final class DiagramFormEdits {
    private static final int TEXT_MAX = 40_000;

    /// The response header with a sentence for the board to show, percent-encoded.
    private static final String NOTICE = "Onsite-Notice";

    private final EditForm form;
    private final PartSettings settings;

    /// Of the shapes, by id. An edit changes them in place.
    private final Map<String, Position> positions;

    /// @param at the id to select afterward; may be empty
    public record Edited(String text, String at) {}

    private DiagramFormEdits(EditForm form, boolean isSketch, Map<String, Position> positions) {
        this.form = form;
        this.settings = new PartSettings(isSketch);
        this.positions = new LinkedHashMap<>(positions);
    }

    /// Reads an optional form field.
    public static String text(Context context, String name) {
        String text = Optional.ofNullable(context.formParam(name)).orElse("").replace("\r\n", "\n");
        checkLength(text);
        return text;
    }

    /// @throws onsite.app.platform.text.RefusalException if it's too long for a design or any of its fields
    public static void checkLength(String text) {
        if (text.length() > TEXT_MAX) {
            throw Refusals.invalid("Too long", "Shorten this text to 40,000 characters.");
        }
    }

    /// Adds a part from the list that a page has without script.
    ///
    /// @throws IllegalArgumentException with a sentence if the text can't be edited
    public static Edited add(Context context, String text, boolean isSketch) {
        PaletteComponent part = KebabCaseEnum.of(
                        PaletteComponent.class, FormParams.text(context, "part", DiagramEditor.NAME_MAX))
                .orElseThrow(() -> Refusals.invalid("No such part", "Choose a part from the list."));
        Optional<String> caller =
                Optional.of(text(context, "caller")).filter(DiagramShapeExtractor.names(text)::contains);
        DiagramEditor.Added added = DiagramEditor.add(text, part, caller, text(context, "for"), isSketch);
        return new Edited(added.text(), added.name());
    }

    /// Applies any other edit.
    ///
    /// @throws onsite.app.platform.text.RefusalException if the text can't be edited
    public static Edited change(Context context, String text, boolean isSketch) {
        var form = new EditForm(context);
        return switch (form.text("what")) {
            case "text" -> new Edited(form.text("text"), "");
            case "merge" -> new Edited(merge(form.text("before"), form.text("after"), text), "");
            default -> changeOnBoard(form, text, isSketch);
        };
    }

    /// Takes the positions out of the text, edits both, and puts them together again. With the field `pin`, it starts
    /// from where every shape is drawn, so that none jumps.
    private static Edited changeOnBoard(EditForm form, String text, boolean isSketch) {
        Optional<DesignCanvas> drawn = Optional.empty();
        if (form.has("pin") && !DesignCanvas.isTooLarge(text)) {
            drawn = Optional.of(DesignCanvas.of(text, "", Map.of()));
        }
        Map<String, Position> positions = drawn.map(DesignCanvas::positions).orElseGet(() -> DiagramLayout.of(text));
        Optional<DesignCanvas.Placed> subject = drawn.flatMap(canvas -> canvas.shape(form.text("at")));

        var edits = new DiagramFormEdits(form, isSketch, positions);
        try {
            Edited edited = edits.apply(DiagramLayout.without(text));
            subject.ifPresent(before -> edits.makeRoom(before, edited));
            String placed = DiagramLayout.with(edited.text(), edits.positions);
            if (placed.length() > text.length() && isTooLarge(placed)) {
                throw new IllegalArgumentException("This drawing is full. Remove something first.");
            }
            return new Edited(placed, edited.at());
        } catch (IllegalArgumentException e) {
            throw Refusals.invalid("Not changed", String.valueOf(e.getMessage()));
        }
    }

    private static boolean isTooLarge(String text) {
        return text.length() > TEXT_MAX || DesignCanvas.isTooLarge(text);
    }

    /// Undoes or redoes one edit in a design that another tab has changed since.
    private static String merge(String before, String after, String current) {
        return DiagramMerge.apply(pinned(before), pinned(after), current)
                .orElseThrow(() -> Refusals.conflict(
                        "Changed elsewhere", "Onsite skipped that step, because another tab has built on it since."));
    }

    /// Writes down where every shape is, so that a shape's first move counts as a change.
    private static String pinned(String text) {
        return DesignCanvas.isTooLarge(text) || DiagramShapeExtractor.of(text).isEmpty()
                ? text
                : DiagramLayout.with(text, DesignCanvas.of(text, "", Map.of()).positions());
    }

    /// Pushes the neighbors away from a shape that has grown.
    private void makeRoom(DesignCanvas.Placed old, Edited edited) {
        if (positions.containsKey(edited.at())) {
            DesignCanvas canvas = DesignCanvas.of(DiagramLayout.with(edited.text(), positions), "", Map.of());
            canvas.shape(edited.at()).ifPresent(grown -> positions.putAll(CanvasSpacing.around(old, grown, canvas)));
        }
    }

    private Edited apply(String text) {
        String at = form.field("at");
        String to = form.field("to");
        String arrow = DesignCanvas.arrow(at, to);
        return switch (form.field("what")) {
            case "create" -> create(text);
            case "note" -> new Edited(note(text, at), at);
            case "paste" -> new Edited(paste(text), "");
            case "import" -> importDrawing(text);
            case "move" -> move(text);
            case "tidy" -> tidy(text);
            case "remove" -> new Edited(remove(text), "");
            case "enter" -> new Edited(DiagramEditor.enter(text, form.field("for"), to), DiagramLayout.CLIENTS);
            case "connect" -> new Edited(DiagramEditor.connect(text, at, to, settings.isSketch()), at);
            case "link" -> new Edited(link(text, at, to), arrow);
            case "earlier" -> new Edited(DiagramEditor.earlier(text, at, to), arrow);
            case "label" -> new Edited(label(text, at, to), arrow);
            case "call" -> new Edited(new CallInspectorEdit(form, settings.isSketch()).applyTo(text, at, to), arrow);
            default -> configure(text, at);
        };
    }

    /// Adds the part `name` at `x` and `y`. Its `kind` and its caller `from` are optional.
    private Edited create(String text) {
        PartType guessed = PartType.guess(form.partName()).orElse(PartType.of(ComponentKind.SERVICE));
        PartType type = form.kind().map(guessed::as).orElse(guessed);
        DiagramEditor.Added added = DiagramEditor.add(text, form.partName(), type, settings.isSketch());
        form.position().ifPresent(at -> positions.put(added.name(), at));

        String caller = form.field("from");
        String linked = caller.isEmpty() ? added.text() : link(added.text(), caller, added.name());
        return new Edited(linked, added.name());
    }

    private String note(String text, String id) {
        form.position().ifPresent(at -> positions.put(id, at));
        return DiagramNotes.set(text, id, form.field("note"));
    }

    private String label(String text, String from, String to) {
        return ClientArrow.isBetween(from, to)
                ? new ClientArrow(from, to, form.field("label")).saveIn(text)
                : DiagramEditor.setCall(text, from, to, "label", form.field("label"));
    }

    /// Copies each `original` from the design `source`. Its copy has the id `at`, and goes to `x` and `y`.
    private String paste(String text) {
        String source = DiagramLayout.without(form.text("source"));
        if (DesignCanvas.isTooLarge(source)) {
            throw new IllegalArgumentException("That drawing is too large to copy from.");
        }
        Map<String, String> idsOfCopies = new LinkedHashMap<>();
        Iterator<String> originals = form.all("original").iterator();
        form.positions().forEach((id, at) -> {
            if (originals.hasNext()) {
                idsOfCopies.put(originals.next(), id);
                positions.put(id, at);
            }
        });
        return withEntry(DiagramCopier.paste(text, source, idsOfCopies), text);
    }

    /// Adds the draw.io, Excalidraw or Mermaid text in `drawing`.
    private Edited importDrawing(String text) {
        ImportedDrawing drawing =
                DrawingReader.read(Objects.requireNonNullElse(form.context().formParam("drawing"), ""));
        DrawingImporter.Result imported = DrawingImporter.into(text, drawing, settings.isSketch());
        if (isTooLarge(imported.text())) {
            throw new IllegalArgumentException(
                    "This drawing doesn't fit on the board. Copy only the part that you need.");
        }
        positions.putAll(CanvasInsertion.of(imported, positions));
        String notice =
                URLEncoder.encode(imported.notice(), StandardCharsets.UTF_8).replace("+", "%20");
        form.context().header(NOTICE, notice);
        return new Edited(imported.text(), "");
    }

    private Edited move(String text) {
        form.positions().forEach(positions::replace);
        return new Edited(text, "");
    }

    /// Lays everything out for a board of `x` by `y` pixels.
    private Edited tidy(String text) {
        positions.putAll(DesignCanvas.tidied(text, form.boardSize()).positions());
        return new Edited(text, "");
    }

    /// Removes each `arrow`, and each part or note `at`.
    private String remove(String text) {
        var removal = DiagramRemoval.of(form, settings.isSketch());
        removal.shapes().forEach(positions::remove);
        return withEntry(removal.applyTo(text), text);
    }

    /// Without an entry, the drawing shows the clients calling the first part. This writes that down.
    private static String withEntry(String text, String old) {
        List<Arrow> entries = DiagramShapeExtractor.entries(text);
        boolean hasOneEntry =
                entries.size() == 1 && entries.getFirst().setting("for").isEmpty();
        return hasOneEntry && !entries.equals(DiagramShapeExtractor.entries(old))
                ? DiagramEditor.enter(text, "", entries.getFirst().to())
                : text;
    }

    /// Adds a call unless it exists.
    private String link(String text, String from, String to) {
        if (ClientArrow.isBetween(from, to)) {
            return new ClientArrow(from, to, "").addTo(text);
        }
        return DiagramShapeExtractor.named(text, from).calls(to)
                ? text
                : DiagramEditor.connect(text, from, to, settings.isSketch());
    }

    private Edited configure(String text, String at) {
        String configured = new PartInspectorEdit(form, settings, DiagramShapeExtractor.named(text, at)).applyTo(text);
        String name = form.partName();
        if (name.isEmpty() || name.equals(at)) {
            return new Edited(configured, at);
        }
        Position position = positions.remove(at);
        if (position != null) {
            positions.put(name, position);
        }
        return new Edited(settings.rename(configured, at, name), name);
    }
}
