package onsite.app.platform.drawing;

import onsite.simulation.design.ComponentKind;
import onsite.simulation.design.Product;
import onsite.systemdesign.drawing.DiagramShapeExtractor.Shape;
import onsite.systemdesign.drawing.PartSettings;
import onsite.systemdesign.drawing.PartType;

/// Applies a part's inspector to a design's YAML. It only writes the fields that were sent, and differ.
///
/// @param part as it is before the edit
record PartInspectorEdit(EditForm form, PartSettings settings, Shape part) {
    /// Everything but a new name.
    String applyTo(String design) {
        String withSettings = setFields(design);
        String withSwitches = setSwitches(withSettings);
        return setType(withSwitches);
    }

    private String setFields(String design) {
        String text = design;
        for (PartField field : PartField.values()) {
            String typed = form.field(field.key());
            if (form.has(field.key()) && !typed.equals(part.setting(field.key()))) {
                String value = field.read(typed);
                SettingValidator.checkPart(field, value);
                text = settings.set(text, part.name(), field.key(), value);
            }
        }
        return text;
    }

    private String setSwitches(String design) {
        String text = design;
        if (form.has("simulated")) {
            text = settings.set(text, part.name(), "simulated", form.field("simulated"));
        }
        boolean isManaged = Boolean.parseBoolean(form.field("managed"));
        if (form.has("managed") && isManaged != part.isManaged()) {
            text = settings.set(text, part.name(), "managed", String.valueOf(isManaged));
        }
        return text;
    }

    /// The product comes first, because a new kind may rule it out.
    private String setType(String design) {
        PartType type = part.type();
        if (form.has("product")) {
            type = new PartType(type.kind(), Product.of(form.field("product")));
        }
        ComponentKind kind = form.kind().orElse(type.kind());
        if (kind != type.kind()) {
            type = type.as(kind);
        }
        return type.equals(part.type()) ? design : settings.retype(design, part.name(), type);
    }
}
