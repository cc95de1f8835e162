package onsite.app.platform.modelclient;

import java.util.EnumSet;
import java.util.Set;

/// What Onsite has found out about one model at one address. The components are stored.
///
/// @param contextMax the most tokens that the model takes; 0 unless Ollama has reported it
/// @param lacksTools whether it's known not to call tools
record ModelProfile(ServerKind kind, Set<Workaround> workarounds, int contextMax, boolean lacksTools) {

    ModelProfile {
        workarounds = Set.copyOf(workarounds);
    }

    static ModelProfile of(ServerKind kind) {
        return new ModelProfile(kind, Set.of(), 0, false);
    }

    boolean needs(Workaround workaround) {
        return workarounds.contains(workaround);
    }

    ModelProfile with(Workaround workaround, boolean isNeeded) {
        var needed = EnumSet.noneOf(Workaround.class);
        needed.addAll(workarounds);
        if (isNeeded) {
            needed.add(workaround);
        } else {
            needed.remove(workaround);
        }
        return new ModelProfile(kind, needed, contextMax, lacksTools);
    }

    ModelProfile with(ServerKind other) {
        return new ModelProfile(other, workarounds, contextMax, lacksTools);
    }

    ModelProfile withoutTools() {
        return new ModelProfile(kind, workarounds, contextMax, true);
    }
}
