package onsite.integration.scenario;

import java.util.List;
import java.util.Random;
import java.util.function.Function;

/// Creates an exercise's scenarios, and fresh [Rules] for each run of one.
///
/// @param <T> the data of an item, such as an invoice
public record RulesFactory<T>(Generator<T> generator, Function<ScenarioLog<T>, Rules> rules) {
    public interface Generator<T> {
        /// @param seed a submission plays 1 and 2, which together must have all the faults of the part
        /// @param random depends on the part and the seed
        List<ScenarioItem<T>> items(int part, int seed, Random random);
    }

    public Scenario<T> scenario(int part, int seed) {
        return new Scenario<>(part, generator.items(part, seed, new Random(seed * 0x9E3779B97F4A7C15L + part)));
    }
}
