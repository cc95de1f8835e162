package onsite.integration;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Optional;
import onsite.codebase.Codebase;
import onsite.exercise.Verdict;
import onsite.integration.sandbox.NetworkJob;
import onsite.integration.scenario.Program;
import onsite.integration.scenario.Program.Outcome;
import onsite.integration.scenario.RulesFactory;
import onsite.integration.scenario.Scenario;
import onsite.integration.scenario.ScenarioLog;

/// Plays an exercise's scenarios with one compiled program.
record ScenarioPlayer<T>(RulesFactory<T> rules, Codebase code, NetworkJob job) {
    private static final int ATTEMPTS_MAX = 3;
    private static final Duration SHRINKING_MAX = Duration.ofSeconds(20);

    /// Plays again if the outcome may be the machine's doing.
    ///
    /// @throws IOException if the machine stood still during every failed attempt
    Outcome<T> play(int part, int seed) throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            Outcome<T> outcome = Program.play(job, code, rules, rules.scenario(part, seed));
            if (!outcome.doubtful()
                    || (attempt == ATTEMPTS_MAX && outcome.log().violation().isEmpty())) {
                return outcome;
            } else if (attempt == ATTEMPTS_MAX) {
                throw new IOException("the program was killed repeatedly while the computer stood still");
            }
        }
    }

    /// Removes items and faults while the same rule breaks, so the result is a real run, too.
    Outcome<T> shrink(Outcome<T> failed) throws IOException, InterruptedException {
        ScenarioLog.Violation violation = failed.log().violation().orElseThrow();
        long began = System.nanoTime();
        Outcome<T> smallest = failed;
        var tried = new HashSet<Scenario<T>>();
        var guesses = new ArrayDeque<>(failed.log().scenario().smaller(violation.item()));
        while (!guesses.isEmpty()
                && violation.verdict() != Verdict.TIME_LIMIT_EXCEEDED
                && System.nanoTime() - began < SHRINKING_MAX.toNanos()) {
            Scenario<T> guess = guesses.removeFirst();
            if (tried.add(guess)) {
                Outcome<T> outcome = Program.play(job, code, rules, guess);
                Optional<ScenarioLog.Violation> same =
                        outcome.log().violation().filter(found -> found.rule().equals(violation.rule()));
                if (same.isPresent() && !outcome.doubtful()) {
                    smallest = outcome;
                    guesses = new ArrayDeque<>(guess.smaller(same.get().item()));
                }
            }
        }
        return smallest;
    }
}
