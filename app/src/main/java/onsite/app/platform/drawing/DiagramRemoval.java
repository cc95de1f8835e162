package onsite.app.platform.drawing;

import java.util.List;
import onsite.systemdesign.drawing.ClientArrow;
import onsite.systemdesign.drawing.DiagramEditor;
import onsite.systemdesign.drawing.DiagramNotes;
import onsite.systemdesign.drawing.DiagramShapeExtractor;
import onsite.systemdesign.drawing.DiagramShapeExtractor.Arrow;
import onsite.systemdesign.drawing.DiagramShapeExtractor.Shape;

/// Removes a selection from a design's YAML.
///
/// @param shapes the ids of parts and notes
/// @param arrows the ids of arrows; see [DesignCanvas#arrow]
record DiagramRemoval(List<String> shapes, List<String> arrows, boolean isSketch) {
    static DiagramRemoval of(EditForm form, boolean isSketch) {
        List<String> shapes =
                form.all("at").stream().limit(DesignCanvas.SIZE_MAX).distinct().toList();
        return new DiagramRemoval(shapes, form.all("arrow"), isSketch);
    }

    String applyTo(String design) {
        String text = removeCalls(design);
        for (ClientArrow arrow : ClientArrow.all(design)) {
            if (isSelected(arrow.from(), arrow.to()) || shapes.contains(arrow.part())) {
                text = arrow.removeFrom(text);
            }
        }
        for (String id : shapes) {
            text = DiagramNotes.isNote(id) ? DiagramNotes.set(text, id, "") : DiagramEditor.remove(text, id);
        }
        return text;
    }

    private String removeCalls(String design) {
        String text = design;
        for (Shape caller : DiagramShapeExtractor.of(design).orElse(List.of())) {
            List<String> called =
                    caller.arrows().stream().map(Arrow::to).distinct().toList();
            for (String to : called) {
                if (isSelected(caller.name(), to)) {
                    text = DiagramEditor.connect(text, caller.name(), to, isSketch); // toggles the call
                }
            }
        }
        return text;
    }

    private boolean isSelected(String from, String to) {
        return arrows.contains(DesignCanvas.arrow(from, to));
    }
}
