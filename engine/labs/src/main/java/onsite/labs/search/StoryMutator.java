package onsite.labs.search;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntUnaryOperator;
import onsite.labs.world.Fault;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;

/// Mutates a story that exposed a bug before: other servers, another seed, and slightly shifted times. The variations
/// find the same bug in other solutions.
final class StoryMutator {
    private StoryMutator() {}

    static Story of(Story story, StoryRandom random) {
        List<String> names = Story.names(story.servers());
        var others = new ArrayList<>(names);
        if (random.nextBoolean()) {
            Collections.shuffle(others, random);
        }
        double speed = StrictMath.pow(2, random.nextGaussian() / 3);
        int shift = random.nextInt(100);
        IntUnaryOperator when = time -> Math.max(1, (int) (time * speed) + shift + random.nextInt(11) - 5);
        Story among = story.among(name -> names.contains(name) ? others.get(names.indexOf(name)) : name);
        return among.map(it -> it.at(when.applyAsInt(it.at())), it -> moved(it, when))
                .with(random.storySeed());
    }

    private static Fault moved(Fault fault, IntUnaryOperator when) {
        int at = fault.at() == 0 ? 0 : when.applyAsInt(fault.at());
        return fault.during(
                at, fault.until() == Fault.FOREVER ? Fault.FOREVER : Math.max(at + 1, when.applyAsInt(fault.until())));
    }
}
