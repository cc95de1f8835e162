package onsite.systemdesign.session;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.exercise.KebabCaseEnum;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;
import onsite.interviewer.Evidence;
import onsite.interviewer.Hearing;
import onsite.interviewer.Intent;
import onsite.interviewer.Observation;
import onsite.interviewer.Reply;
import onsite.interviewer.TurnResult;
import onsite.rubrics.RouteNotes;
import onsite.systemdesign.DesignBrief;
import onsite.systemdesign.faults.SimulationOutcome;
import onsite.systemdesign.routes.Decision;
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

    /// A message, and the interviewer's reply in words.
    ///
    /// @param text empty if the interviewer spoke up by itself
    /// @param explains whether the text is about the design, rather than a request
    /// @param covered the topics that a model found dealt with
    /// @param reply in plain text
    /// @param failure why the model didn't reply, as a sentence; may be empty
    /// @param transcribed whether the text came from speech recognition
    record Talk(String text, boolean explains, List<String> covered, Reply reply, String failure, boolean transcribed)
            implements DesignEvent {
        public Talk(String text, boolean explains, List<String> covered, Reply reply, String failure) {
            this(text, explains, covered, reply, failure, false);
        }

        /// @param earlier the unfinished speech that it continues; may be empty
        public Talk asSpeech(String earlier) {
            return new Talk((earlier + " " + text).strip(), explains, covered, reply, failure, true);
        }

        public static Talk unprompted(Reply reply) {
            return new Talk("", false, List.of(), reply, "");
        }
    }

    /// The events that store a turn. Moving on may take a simulation, so that's left to the caller.
    ///
    /// @param before the interview as the turn found it
    static List<DesignEvent> of(TurnResult turn, DesignSession before) {
        Hearing heard = turn.heard();
        List<DesignEvent> events = new ArrayList<>();
        events.add(new Talk(heard.text(), heard.intent() == Intent.REMARK, List.of(), turn.reply(), turn.failure()));
        for (Observation each : heard.observations()) {
            if (each instanceof Observation.Setting setting) {
                before.review()
                        .answer(setting.question(), setting.value(), setting.evidence())
                        .map(Settle::new)
                        .ifPresent(events::add);
            } else if (each instanceof Observation.Confirmation) {
                events.add(new Accept());
            } else if (!(each instanceof Observation.MoveOn)) {
                events.add(new Observe(each));
            }
        }
        return events;
    }

    /// An estimate, a prediction or a description. If it has a quote, it goes with the message before it.
    record Observe(Observation observation) implements DesignEvent {}

    /// The candidate confirms the estimates and predictions that were only proposed.
    record Accept() implements DesignEvent {}

    /// The candidate rejects a note, by the id of its estimate or topic.
    record Dismiss(String id) implements DesignEvent {}

    /// A model's notes on the whole design.
    record Trace(RouteNotes notes, Evidence.Source source) implements DesignEvent {}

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

    /// The candidate goes on with what was said back, which also counts as an [Accept].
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
