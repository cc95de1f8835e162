package onsite.labs.rules.toolkit;

import onsite.labs.world.LabRules;

/// Assigns a generator's named scenarios to story sizes. A search tries each size in turn, so every special scenario
/// gets its share of the stories.
public final class ScenarioSelector {
    private ScenarioSelector() {}

    /// @param all the ordinary scenario, and then the special ones, which take one each of the largest sizes
    public static <S extends Enum<S>> S forSize(int size, S[] all) {
        return all[Math.max(0, all.length - 1 - (LabRules.SIZE_MAX - size))];
    }
}
