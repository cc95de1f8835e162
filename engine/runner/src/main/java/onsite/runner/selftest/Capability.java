package onsite.runner.selftest;

import java.util.ArrayList;
import java.util.List;
import onsite.exercise.Language;
import onsite.runner.language.LanguageRegistry;

/// Something that Onsite needs an installation to do.
public enum Capability {
    SOLUTIONS("solutions"),
    DEBUGGER("debugger"),
    /// Programs with their own `main`, as in katas, labs and bug squashes.
    PROGRAMS("programs"),
    /// Programs that open sockets, as in integration exercises.
    NETWORKING("networking");

    private final String label;

    Capability(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }

    public static List<Capability> of(Language language) {
        var capabilities = new ArrayList<>(List.of(SOLUTIONS));
        if (LanguageRegistry.of(language).hasRecorder()) {
            capabilities.add(DEBUGGER);
        }
        if (language.isCore()) {
            capabilities.addAll(List.of(PROGRAMS, NETWORKING));
        }
        return capabilities;
    }
}
