package onsite.app.interview.friend;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.security.RouteRole;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import onsite.app.platform.drawing.DesignCanvas;
import onsite.app.platform.drawing.DiagramFormEdits;
import onsite.app.platform.drawing.WhiteboardView;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.Templates;
import onsite.exercise.KebabCaseEnum;
import onsite.systemdesign.drawing.DiagramEditor;
import onsite.systemdesign.drawing.DiagramShapeExtractor;
import onsite.systemdesign.drawing.PaletteComponent;

/// Stateless routes for a system design round's diagram, which is a shared text. They render the text, or return it as
/// edited by a click, for the browser to apply.
///
/// @param seat authorizes a request, and rejects non-participants
public record SharedDiagramRoutes(Templates templates, Function<Context, ?> seat) {
    /// Laying out more takes seconds.
    static final int PARTS_MAX = 60;

    static final String FIRST = """
            # Requirements, estimates and the API go here, as comments.
            components:
            """;

    /// @param complaint why the text can't be rendered; may be empty
    public record View(WhiteboardView board, String complaint) {
        /// The board before the shared text has arrived.
        public static View blank() {
            return of("", "");
        }

        private static View of(String text, String complaint) {
            DesignCanvas canvas =
                    complaint.isEmpty() ? DesignCanvas.of(text, "", Map.of()) : DesignCanvas.empty(complaint);
            return new View(WhiteboardView.of(text, canvas, true, List.of(), _ -> "", ""), complaint);
        }
    }

    void addTo(RoutesConfig routes, String path, RouteRole... access) {
        routes.post(path + "/picture", this::picture, access);
        routes.post(path + "/draw", this::draw, access);
    }

    private String text(Context context) {
        var _ = seat.apply(context);
        String text = Objects.requireNonNullElse(context.formParam("text"), "");
        if (text.length() > TextChangeSet.LENGTH_MAX) {
            throw Refusals.invalid(
                    "Too long",
                    String.format(
                            Locale.ROOT,
                            "A drawing can have up to %,d characters. Delete some of it.",
                            TextChangeSet.LENGTH_MAX));
        }
        return text;
    }

    /// Shows the board, after the whiteboard's edit in the field `what`, if there is one.
    private void picture(Context context) {
        String text = text(context);
        if (!FormParams.field(context, "what").matches("|text")
                && DiagramShapeExtractor.names(text).size() <= PARTS_MAX) {
            text = DiagramFormEdits.change(context, text, true).text();
        }
        List<String> names = DiagramShapeExtractor.names(text);
        String complaint = !text.isBlank() && DiagramShapeExtractor.of(text).isEmpty()
                ? "The diagram will update when the text is valid YAML again."
                : names.size() > PARTS_MAX
                        ? "Onsite draws up to " + PARTS_MAX + " parts."
                        : DesignCanvas.isTooLarge(text)
                                ? "Onsite draws up to " + DesignCanvas.SIZE_MAX + " parts and arrows."
                                : "";
        var view = View.of(text, complaint);
        templates.render(context, "interview/friend/shared-picture", Map.of("view", view));
    }

    /// Applies a diagram edit. The `what` field is `add` or `connect`.
    private void draw(Context context) {
        String text = text(context);
        try {
            context.contentType("text/plain; charset=utf-8")
                    .result(
                            FormParams.field(context, "what").equals("connect")
                                    ? DiagramEditor.connect(
                                            text, part(context, text, "from"), part(context, text, "to"), false)
                                    : added(context, text));
        } catch (IllegalArgumentException e) {
            throw Refusals.invalid("Can't draw that", String.valueOf(e.getMessage()));
        }
    }

    private static String added(Context context, String text) {
        PaletteComponent part = KebabCaseEnum.of(PaletteComponent.class, FormParams.field(context, "part"))
                .orElseThrow(SharedDiagramRoutes::noSuchPart);
        Optional<String> caller =
                Optional.of(FormParams.field(context, "from")).filter(DiagramShapeExtractor.names(text)::contains);
        return DiagramEditor.add(text, part, caller, "", true).text();
    }

    private static String part(Context context, String text, String field) {
        return Optional.of(FormParams.field(context, field))
                .filter(DiagramShapeExtractor.names(text)::contains)
                .orElseThrow(SharedDiagramRoutes::noSuchPart);
    }

    private static RefusalException noSuchPart() {
        return Refusals.invalid("No such part", "Choose a part from the list.");
    }
}
