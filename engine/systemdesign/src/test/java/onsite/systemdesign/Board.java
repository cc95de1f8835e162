package onsite.systemdesign;

import onsite.simulation.design.ComponentKind;
import onsite.systemdesign.drawing.DiagramEditor;
import onsite.systemdesign.drawing.DiagramShapeExtractor;
import onsite.systemdesign.drawing.PartSettings;
import onsite.systemdesign.drawing.PartType;

/// Draws as the whiteboard does: by name, and with no settings.
public final class Board {
    private String text = "";

    /// @param chains such as `Gateway > API > DB`
    public static Board of(String... chains) {
        return new Board().with(chains);
    }

    public Board with(String... chains) {
        for (String chain : chains) {
            String previous = "";
            for (String name : chain.split(" > ", -1)) {
                if (!DiagramShapeExtractor.names(text).contains(name)) {
                    text = DiagramEditor.add(
                                    text, name, PartType.guess(name).orElse(PartType.of(ComponentKind.SERVICE)), true)
                            .text();
                }
                text = previous.isEmpty() ? text : DiagramEditor.connect(text, previous, name, true);
                previous = name;
            }
        }
        return this;
    }

    public Board setting(String from, String to, String key, String value) {
        text = DiagramEditor.setCall(text, from, to, key, value);
        return this;
    }

    public Board sized(String part, int machines) {
        text = new PartSettings(true).set(text, part, "machines", String.valueOf(machines));
        return this;
    }

    public String text() {
        return text;
    }
}
