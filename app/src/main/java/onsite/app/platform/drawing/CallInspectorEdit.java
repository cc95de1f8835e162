package onsite.app.platform.drawing;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import onsite.systemdesign.drawing.DiagramEditor;

/// Applies an arrow's inspector to a design's YAML.
///
/// The field `only` names the one setting that was changed. The others then stay as they are, because two calls to the
/// same part share an arrow, and may differ in them.
record CallInspectorEdit(EditForm form, boolean isSketch) {
    /// Every inspector has these, so a missing one is empty, like a group of unchecked boxes.
    private static final List<String> ALWAYS_SHOWN = List.of("for", "share", "timeout", "fallback");

    private static final List<String> SOMETIMES_SHOWN = List.of("retries", "key", "backoff", "label", "simulated");

    /// These are mistakes in a call that has no retries.
    private static final List<String> OF_A_RETRY = List.of("backoff", "jitter", "budget");

    String applyTo(String design, String from, String to) {
        String text = design;
        for (Map.Entry<String, String> setting : changedSettings().entrySet()) {
            SettingValidator.checkCall(setting.getKey(), setting.getValue());
            text = DiagramEditor.setCall(text, from, to, setting.getKey(), setting.getValue());
        }
        return text;
    }

    /// By their keys in the YAML. An empty value removes the key.
    private Map<String, String> changedSettings() {
        Map<String, String> settings = new LinkedHashMap<>();
        if (isChanged("waits")) {
            settings.put("wait", waitSetting());
            settings.put("required", form.field("waits").equals("optional") ? "false" : "");
        }
        for (String key : ALWAYS_SHOWN) {
            if (isChanged(key)) {
                settings.put(key, value(key));
            }
        }
        for (String key : SOMETIMES_SHOWN) {
            if (form.has(key) && isChanged(key)) {
                settings.put(key, value(key));
            }
        }
        boolean hasNoRetries = form.has("retries") && form.field("retries").isEmpty();
        if (hasNoRetries && (isChanged("retries") || isChanged("backoff"))) {
            OF_A_RETRY.forEach(key -> settings.put(key, ""));
        }
        return settings;
    }

    private boolean isChanged(String field) {
        return !form.has("only") || form.field("only").equals(field);
    }

    /// Waiting is the default, except in an interview's sketch, where an arrow without the key is still open.
    private String waitSetting() {
        return switch (form.field("waits")) {
            case "no" -> "false";
            case "yes" -> isSketch ? "true" : "";
            default -> "";
        };
    }

    private String value(String key) {
        return switch (key) {
            case "for" -> requestTypes();
            case "timeout", "backoff" -> withUnit(form.field(key));
            default -> form.field(key);
        };
    }

    /// From a checkbox for each type, or one field with commas.
    private String requestTypes() {
        String types = String.join(", ", form.all("for")).strip();
        DiagramFormEdits.checkLength(types);
        return types;
    }

    /// A bare number is in milliseconds. One digit could mean seconds, so that's left for the validator to refuse.
    private static String withUnit(String time) {
        return time.matches("\\d{2,}") ? time + "ms" : time;
    }
}
