package onsite.app.platform.whiteboard;

import io.javalin.http.Context;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.drawing.CanvasInsertion;
import onsite.app.platform.drawing.CanvasSpacing;
import onsite.app.platform.drawing.DesignCanvas;
import onsite.app.platform.refusal.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.exercise.KebabCaseEnum;
import onsite.simulation.design.ComponentKind;
import onsite.simulation.design.Product;
import onsite.systemdesign.drawing.ClientArrow;
import onsite.systemdesign.drawing.DiagramCopier;
import onsite.systemdesign.drawing.DiagramEditor;
import onsite.systemdesign.drawing.DiagramLayout;
import onsite.systemdesign.drawing.DiagramLayout.Position;
import onsite.systemdesign.drawing.DiagramMerge;
import onsite.systemdesign.drawing.DiagramNotes;
import onsite.systemdesign.drawing.DiagramShapeExtractor;
import onsite.systemdesign.drawing.DiagramShapeExtractor.Arrow;
import onsite.systemdesign.drawing.DiagramShapeExtractor.Shape;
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

    private final Context context;
    private final PartSettings settings;
    private final Map<String, Position> positions;

    /// @param at the id to select afterward; may be empty
    public record Edited(String text, String at) {}

    private DiagramFormEdits(Context context, boolean isSketch, Map<String, Position> positions) {
        this.context = context;
        this.settings = new PartSettings(isSketch);
        this.positions = new LinkedHashMap<>(positions);
    }

    /// Reads an optional form field.
    public static String text(Context context, String name) {
        String text = Optional.ofNullable(context.formParam(name)).orElse("").replace("\r\n", "\n");
        checkLength(text);
        return text;
    }

    /// @throws onsite.app.platform.refusal.RefusalException if it's too long for a design or any of its fields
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

    /// Applies any other edit. With the field `pin`, it also writes down where every shape is, so that none jumps.
    ///
    /// @throws onsite.app.platform.refusal.RefusalException if the text can't be edited
    public static Edited change(Context context, String text, boolean isSketch) {
        if (text(context, "what").equals("text")) {
            return new Edited(text(context, "text"), "");
        }
        if (text(context, "what").equals("merge")) {
            return new Edited(merge(text(context, "before"), text(context, "after"), text), "");
        }
        boolean pins = context.formParam("pin") != null && !DesignCanvas.isTooLarge(text);
        Optional<DesignCanvas> before = pins ? Optional.of(DesignCanvas.of(text, "", Map.of())) : Optional.empty();
        var edits = new DiagramFormEdits(
                context, isSketch, before.map(DesignCanvas::positions).orElseGet(() -> DiagramLayout.of(text)));
        try {
            Edited edited = edits.apply(DiagramLayout.without(text));
            before.flatMap(canvas -> canvas.shape(text(context, "at"))).ifPresent(old -> edits.makeRoom(old, edited));
            String placed = DiagramLayout.with(edited.text(), edits.positions);
            if (placed.length() > text.length() && (placed.length() > TEXT_MAX || DesignCanvas.isTooLarge(placed))) {
                throw new IllegalArgumentException("This drawing is full. Remove something first.");
            }
            return new Edited(placed, edited.at());
        } catch (IllegalArgumentException e) {
            throw Refusals.invalid("Not changed", String.valueOf(e.getMessage()));
        }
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

    private void makeRoom(DesignCanvas.Placed old, Edited edited) {
        if (positions.containsKey(edited.at())) {
            DesignCanvas canvas = DesignCanvas.of(DiagramLayout.with(edited.text(), positions), "", Map.of());
            canvas.shape(edited.at()).ifPresent(grown -> positions.putAll(CanvasSpacing.around(old, grown, canvas)));
        }
    }

    private Edited apply(String text) {
        String at = field("at");
        String to = field("to");
        String arrow = DesignCanvas.arrow(at, to);
        return switch (field("what")) {
            case "create" -> create(text);
            case "note" -> new Edited(note(text, at), at);
            case "paste" -> new Edited(paste(text), "");
            case "import" -> importDrawing(text);
            case "move" -> move(text);
            case "tidy" -> tidy(text);
            case "remove" -> new Edited(remove(text), "");
            case "enter" -> new Edited(DiagramEditor.enter(text, field("for"), to), DiagramLayout.CLIENTS);
            case "connect" -> new Edited(DiagramEditor.connect(text, at, to, settings.isSketch()), at);
            case "link" -> new Edited(link(text, at, to), arrow);
            case "earlier" -> new Edited(DiagramEditor.earlier(text, at, to), arrow);
            case "label" -> new Edited(label(text, at, to), arrow);
            case "call" -> new Edited(call(text, at, to), arrow);
            default -> configure(text, at);
        };
    }

    /// Adds the part `name` at `x` and `y`. Its `kind` and its caller `from` are optional.
    private Edited create(String text) {
        PartType guessed = PartType.guess(name()).orElse(PartType.of(ComponentKind.SERVICE));
        DiagramEditor.Added added =
                DiagramEditor.add(text, name(), kind().map(guessed::as).orElse(guessed), settings.isSketch());
        position().ifPresent(at -> positions.put(added.name(), at));
        String from = field("from");
        return new Edited(from.isEmpty() ? added.text() : link(added.text(), from, added.name()), added.name());
    }

    private String note(String text, String id) {
        position().ifPresent(at -> positions.put(id, at));
        return DiagramNotes.set(text, id, field("note"));
    }

    private String label(String text, String from, String to) {
        return ClientArrow.isBetween(from, to)
                ? new ClientArrow(from, to, field("label")).saveIn(text)
                : DiagramEditor.setCall(text, from, to, "label", field("label"));
    }

    /// Copies each `original` from the design `source`. Its copy has the id `at`, and goes to `x` and `y`.
    private String paste(String text) {
        String source = DiagramLayout.without(text(context, "source"));
        if (DesignCanvas.isTooLarge(source)) {
            throw new IllegalArgumentException("That drawing is too large to copy from.");
        }
        Map<String, String> ids = new LinkedHashMap<>();
        Iterator<String> originals = context.formParams("original").iterator();
        sentPositions().forEach((id, at) -> {
            if (originals.hasNext()) {
                ids.put(originals.next(), id);
                positions.put(id, at);
            }
        });
        return withEntry(DiagramCopier.paste(text, source, ids), text);
    }

    /// Adds the Excalidraw or Mermaid text in `drawing`, on a board of `x` by `y` pixels.
    private Edited importDrawing(String text) {
        ImportedDrawing drawing = DrawingReader.read(Objects.requireNonNullElse(context.formParam("drawing"), ""));
        DrawingImporter.Result imported = DrawingImporter.into(text, drawing, settings.isSketch());
        if (imported.text().length() > TEXT_MAX || DesignCanvas.isTooLarge(imported.text())) {
            throw new IllegalArgumentException(
                    "This drawing doesn't fit on the board. Copy only the part that you need.");
        }
        positions.putAll(CanvasInsertion.of(imported, positions, position().orElse(new Position(1, 1))));
        context.header(
                NOTICE,
                URLEncoder.encode(imported.notice(), StandardCharsets.UTF_8).replace("+", "%20"));
        return new Edited(imported.text(), "");
    }

    private Edited move(String text) {
        sentPositions().forEach(positions::replace);
        return new Edited(text, "");
    }

    /// Each `at`, with its `x` and `y`.
    private Map<String, Position> sentPositions() {
        Map<String, Position> sent = new LinkedHashMap<>();
        Iterator<String> xs = context.formParams("x").iterator();
        Iterator<String> ys = context.formParams("y").iterator();
        for (String id : context.formParams("at")) {
            if (xs.hasNext() && ys.hasNext()) {
                Position.parse(xs.next(), ys.next()).ifPresent(at -> sent.put(id, at));
            }
        }
        return sent;
    }

    /// Lays everything out for a board of `x` by `y` pixels.
    private Edited tidy(String text) {
        positions.putAll(
                DesignCanvas.tidied(text, position().orElse(new Position(1, 1))).positions());
        return new Edited(text, "");
    }

    /// Removes each `arrow`, and each part or note `at`.
    private String remove(String old) {
        String text = old;
        for (Shape from : DiagramShapeExtractor.of(old).orElse(List.of())) {
            for (String to : from.arrows().stream().map(Arrow::to).distinct().toList()) {
                if (context.formParams("arrow").contains(DesignCanvas.arrow(from.name(), to))) {
                    text = DiagramEditor.connect(text, from.name(), to, settings.isSketch());
                }
            }
        }
        for (ClientArrow arrow : ClientArrow.all(old)) {
            if (context.formParams("arrow").contains(DesignCanvas.arrow(arrow.from(), arrow.to()))
                    || context.formParams("at").contains(arrow.part())) {
                text = arrow.removeFrom(text);
            }
        }
        for (String id : new LinkedHashSet<>(
                context.formParams("at").stream().limit(DesignCanvas.SIZE_MAX).toList())) {
            text = DiagramNotes.isNote(id) ? DiagramNotes.set(text, id, "") : DiagramEditor.remove(text, id);
            positions.remove(id);
        }
        return withEntry(text, old);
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

    /// Applies the fields that were sent, and differ from the part's settings.
    private Edited configure(String old, String at) {
        Shape part = DiagramShapeExtractor.named(old, at);
        String text = old;
        for (PartField each : PartField.values()) {
            if (isSent(each.key()) && !field(each.key()).equals(part.setting(each.key()))) {
                String value = each.read(field(each.key()));
                SettingValidator.checkPart(each, value);
                text = settings.set(text, at, each.key(), value);
            }
        }
        if (isSent("simulated")) {
            text = settings.set(text, at, "simulated", field("simulated"));
        }
        if (isSent("managed") && Boolean.parseBoolean(field("managed")) != part.isManaged()) {
            text = settings.set(text, at, "managed", String.valueOf(!part.isManaged()));
        }
        var chosen = new PartType(
                part.type().kind(),
                isSent("product") ? Product.of(field("product")) : part.type().product());
        PartType type =
                kind().filter(kind -> kind != chosen.kind()).map(chosen::as).orElse(chosen);
        if (!type.equals(part.type())) {
            text = settings.retype(text, at, type);
        }
        if (name().isEmpty() || name().equals(at)) {
            return new Edited(text, at);
        }
        Optional.ofNullable(positions.remove(at)).ifPresent(position -> positions.put(name(), position));
        return new Edited(settings.rename(text, at, name()), name());
    }

    /// With the field `only`, it leaves the other settings alone: two calls to the same part may differ in them.
    private String call(String old, String from, String to) {
        Map<String, String> values = new LinkedHashMap<>();
        if (changes("waits")) {
            // In an interview, an arrow without the key is still open.
            String yes = settings.isSketch() && field("waits").equals("yes") ? "true" : "";
            values.put("wait", field("waits").equals("no") ? "false" : yes);
            values.put("required", field("waits").equals("optional") ? "false" : "");
        }
        Stream.of("for", "share", "timeout", "fallback")
                .filter(this::changes)
                .forEach(key -> values.put(key, callSetting(key)));
        Stream.of("retries", "key", "backoff", "label", "simulated")
                .filter(key -> isSent(key) && changes(key))
                .forEach(key -> values.put(key, callSetting(key)));
        // The other settings of a retry are mistakes without one.
        if (isSent("retries") && field("retries").isEmpty() && (changes("retries") || changes("backoff"))) {
            List.of("backoff", "jitter", "budget").forEach(key -> values.put(key, ""));
        }
        String text = old;
        for (Map.Entry<String, String> each : values.entrySet()) {
            SettingValidator.checkCall(each.getKey(), each.getValue());
            text = DiagramEditor.setCall(text, from, to, each.getKey(), each.getValue());
        }
        return text;
    }

    /// A time without a unit is in milliseconds, unless it's so small that it may be seconds.
    private String callSetting(String key) {
        if (key.equals("for")) {
            // A checkbox for each request type, or one field with commas.
            String types = String.join(", ", context.formParams(key)).strip();
            checkLength(types);
            return types;
        }
        String value = field(key);
        return (key.equals("timeout") || key.equals("backoff")) && value.matches("\\d{2,}") ? value + "ms" : value;
    }

    private boolean changes(String name) {
        return !isSent("only") || field("only").equals(name);
    }

    private boolean isSent(String name) {
        return context.formParam(name) != null;
    }

    private String field(String name) {
        return text(context, name).strip();
    }

    private String name() {
        return field("name").replaceAll("[\\s\\p{Z}]+", " ").strip();
    }

    private Optional<ComponentKind> kind() {
        return KebabCaseEnum.of(ComponentKind.class, field("kind"));
    }

    private Optional<Position> position() {
        return Position.parse(field("x"), field("y"));
    }
}
