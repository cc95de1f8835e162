package onsite.design;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;

/// A stored event of a design interview. The names of the records and their components are part of the data format.
public sealed interface DesignEvent {
    /// @param design the interview's slug
    /// @param numbers as [ScaleRandomizer#text] writes them
    /// @param groundwork whether calculations are required before drawing
    /// @param walkthrough the ids of the [WalkthroughQuiz] questions to ask
    /// @param round the id of the mock round; empty for a repair
    /// @param drawing the earlier design that this session repairs, or empty
    /// @param dive the deep dive that the earlier design failed, or empty
    record Begin(
            String design,
            Optional<Level> level,
            String numbers,
            String seed,
            boolean groundwork,
            List<String> walkthrough,
            String round,
            String drawing,
            String dive)
            implements DesignEvent {
        /// A session with the level's usual numbers and no required calculations.
        public static Begin plain(Level level, String drawing, String dive) {
            return new Begin("", Optional.of(level), "", "", false, List.of(), "", drawing, dive);
        }
    }

    /// A chat message, and what it matched.
    ///
    /// @param facts the ids of the facts that it asks for
    /// @param maybe the ids of the facts that it might ask for
    /// @param reply a scripted reply, or empty
    record Say(String text, List<String> facts, List<String> maybe, String reply) implements DesignEvent {}

    record Estimate(String id, String text) implements DesignEvent {}

    /// A new version of the design.
    record Draw(String text) implements DesignEvent {}

    /// Notes on the API and the data model.
    record Note(String api, String data) implements DesignEvent {}

    record Go(DesignPhase step) implements DesignEvent {}

    /// The answer to a [WalkthroughQuiz] question.
    record Choose(String id, String text, boolean right) implements DesignEvent {}

    /// @param dive empty for the busiest hour
    /// @param unmet a hint about a [RequestPathRequirement] that the design doesn't meet, or empty
    /// @param predicted the candidate's predictions, by metric name
    record Run(String dive, SimulationOutcome outcome, String unmet, Map<String, String> predicted)
            implements DesignEvent {}

    /// Moves to the next deep dive.
    record Next() implements DesignEvent {}

    /// The result of [DesignSession#measure].
    record Measure(Map<String, SimulationOutcome> outcomes) implements DesignEvent {}

    /// @param points for lists; empty if the interview ended without a measurement
    record End(String points) implements DesignEvent {}

    record Guess(Grade guess) implements DesignEvent {}
}
