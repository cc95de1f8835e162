package onsite.integration.scenario;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/// Something that goes wrong for a [ScenarioItem]. Each exercise has an enum of them.
public interface ScenarioFault {
    /// The faults for a list of items, in random order: each fault alone, and some random pairs.
    ///
    /// @param mixable those that may occur in a pair
    static List<List<ScenarioFault>> spread(
            List<? extends ScenarioFault> all, List<? extends ScenarioFault> mixable, int pairs, Random random) {
        var sets = new ArrayList<List<ScenarioFault>>();
        all.forEach(fault -> sets.add(List.of(fault)));
        for (int i = 0; i < pairs && mixable.size() > 1; i++) {
            var shuffled = new ArrayList<ScenarioFault>(mixable);
            Collections.shuffle(shuffled, random);
            sets.add(shuffled.subList(0, 2));
        }
        Collections.shuffle(sets, random);
        return sets;
    }
}
