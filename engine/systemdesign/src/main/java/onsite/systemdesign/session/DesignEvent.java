package onsite.systemdesign.session;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.exercise.KebabCaseEnum;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;
import onsite.interviewer.Reply;
import onsite.systemdesign.DesignBrief;
import onsite.systemdesign.faults.SimulationOutcome;
import onsite.systemdesign.routes.Decision;
import onsite.systemdesign.routes.Evidence;
import onsite.systemdesign.routes.RouteNotes;
import onsite.systemdesign.routes.RouteStep;

/// A stored event of a design interview. The names of the records and their components are part of the data format.
public sealed interface DesignEvent {
    /// @param design the interview's slug
    /// @param numbers as `ScaleRandomizer.text` writes them
    /// @param groundwork whether an estimate has to come from the interview's numbers
    /// @param round the id of the mock round; empty for a repair
    /// @param drawing the earlier design that this session repairs, or empty
    /// @param dive the deep dive that the earlier design failed, or empty
    /// @param reader whether a reader gets the candidate's words, so that the interviewer asks for them
    record Begin(
            String design,
            Optional<Level> level,
            String numbers,
            String seed,
            boolean groundwork,
            String round,
            String drawing,
            String dive,
            boolean reader)
            implements DesignEvent {
        Begin in(String otherRound) {
            return new Begin(design, level, numbers, seed, groundwork, otherRound, drawing, dive, reader);
        }

        /// A session with the level's usual numbers and no required calculations.
        public static Begin plain(Level level, String drawing, String dive) {
            return new Begin("", Optional.of(level), "", "", false, "", drawing, dive, false);
        }
    }

    /// A message, or a prepared line that was asked for, such as a hint. An older one may have both.
    ///
    /// @param text the candidate's; empty for a prepared line
    /// @param explains false for an older message that only asked for something
    /// @param covered only in older events: the topics that a model found dealt with
    /// @param reply in plain text
    /// @param failure only in older events: why the model didn't reply
    /// @param transcribed whether the text came from speech recognition
    record Talk(String text, boolean explains, List<String> covered, Reply reply, String failure, boolean transcribed)
            implements DesignEvent {
        public static Talk message(String text, boolean transcribed) {
            return new Talk(text, true, List.of(), Reply.SILENCE, "", transcribed);
        }

        public static Talk unprompted(Reply reply) {
            return new Talk("", false, List.of(), reply, "", false);
        }
    }

    /// What came of a model's turn.
    ///
    /// @param words empty if it kept quiet, or failed
    /// @param model empty if it failed
    /// @param failure why it didn't reply, as a sentence; may be empty
    /// @param seen the number of events when the turn began
    record Respond(String words, String model, String failure, int seen) implements DesignEvent {}

    /// If it has a quote, it goes with the message before it.
    record Observe(Observation observation) implements DesignEvent {}

    /// Holds the place of an event that no longer means anything, because lines are known by the positions of events.
    record Blank() implements DesignEvent {}

    /// Only in older interviews: a model's notes on the whole design, which replace its earlier ones.
    record Trace(RouteNotes notes, Evidence.Source source) implements DesignEvent {}

    /// A model passes on routes that the candidate described.
    record Relay(RouteNotes notes) implements DesignEvent {}

    /// The candidate's own route for a type of request.
    record Walk(Route route) implements DesignEvent {}

    record Route(String request, List<RouteStep> steps) {
        public Route {
            steps = List.copyOf(steps);
        }
    }

    record Settle(Decision decision) implements DesignEvent {}

    /// The interviewer says the design back, and waits for a [Confirm].
    ///
    /// @param then what the candidate wanted to do
    record Review(Trial then, String words) implements DesignEvent {}

    enum Trial implements KebabCaseEnum {
        /// The peak, and then the deep dives.
        PEAK,
        /// The open deep dive's fault.
        FAULT,
        /// Everything, to end the interview.
        FINAL
    }

    /// The candidate goes on with what was said back.
    ///
    /// @param routes a digest of each
    /// @param skipped the ids of the `OpenQuestion`s that they left unanswered
    record Confirm(List<String> routes, List<String> skipped) implements DesignEvent {}

    /// Takes back the candidate's latest message. Help that it got still counts.
    record Withdraw() implements DesignEvent {}

    /// Whether it has words that the candidate sent to the interviewer.
    default boolean isMessage() {
        return this instanceof Talk talk && !talk.text().isEmpty();
    }

    record Estimate(String id, String text) implements DesignEvent {}

    /// A new version of the design.
    record Draw(String text) implements DesignEvent {}

    /// Notes on the API and the data model.
    record Note(String api, String data) implements DesignEvent {}

    record Go(DesignPhase step) implements DesignEvent {}

    /// The answer to a `WalkthroughQuiz` question.
    record Choose(String id, String text, boolean right) implements DesignEvent {}

    /// @param dive empty for the busiest hour
    /// @param unmet a hint about a `RequestPathRequirement` that the design doesn't meet, or empty
    /// @param predicted the candidate's predictions, by metric name
    record Run(String dive, SimulationOutcome outcome, String unmet, Map<String, String> predicted)
            implements DesignEvent {}

    /// A run that a model asked for, and comments on itself.
    ///
    /// @param dive empty for the busiest hour
    /// @param unmet a question about a `RequestPathRequirement` that the design doesn't meet, or empty
    /// @param words the result, in sentences
    /// @param assumed what it rests on that the candidate didn't draw, set or confirm
    record Simulate(String dive, SimulationOutcome outcome, String unmet, String words, List<String> assumed)
            implements DesignEvent {
        public Simulate {
            assumed = List.copyOf(assumed);
        }

        /// The result with its assumptions.
        public String report() {
            return assumed.isEmpty() ? words : words + " Assumed: " + String.join(" ", assumed);
        }
    }

    /// Moves to the next deep dive.
    record Next() implements DesignEvent {}

    /// The simulations of the final design. See `FinalMeasurement`.
    ///
    /// @param needless only in older events: the ids of the noted settings that the points didn't depend on
    record Measure(List<String> needless, Map<String, SimulationOutcome> outcomes) implements DesignEvent {}

    /// @param points for lists; empty if the interview ended without a measurement
    record End(String points) implements DesignEvent {}

    /// Follows [Begin] if the candidate read the worked design before their first interview.
    record Rehearse() implements DesignEvent {}

    /// Follows [Begin] for a pasted question, so that a later edit doesn't change this interview.
    record Freeze(DesignBrief brief) implements DesignEvent {}

    record Guess(Grade guess) implements DesignEvent {}
}
