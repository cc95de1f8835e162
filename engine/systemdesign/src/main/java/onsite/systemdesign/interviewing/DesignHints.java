package onsite.systemdesign.interviewing;

import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.exercise.KebabCaseEnum;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.interviewer.Topic;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.faults.CandidateDesign;
import onsite.systemdesign.faults.SimulationOutcome;
import onsite.systemdesign.session.DesignInterviewer;
import onsite.systemdesign.session.DesignPhase;
import onsite.systemdesign.session.DesignSession;

/// Picks the hint for where the candidate is now. General advice is a nudge, and anything about this system is a fix.
///
/// @param peak simulates a design at its peak load
public record DesignHints(DesignSession now, Function<CandidateDesign, SimulationOutcome> peak) {
    /// Prepared follow-ups that give nothing away, so they aren't worth a point.
    private static final Pattern EMPTY_QUESTION =
            Pattern.compile("(What would you change|smallest change that fixes it)\\?$");

    /// Empty if the candidate has had them all. May run a simulation.
    public Optional<Reply> next() {
        if (now.openInvariant().isPresent()) {
            return first(
                    Stream.of(nudge("Go through it one step at a time. What does each part know at that moment?")));
        }
        return first(now.discussed().map(this::forDive).orElseGet(() -> forStep(now.step())));
    }

    /// @param subject the id of a step or of a deep dive; anything else stands for where the candidate is now
    public Optional<Reply> next(String subject) {
        return now.interview()
                .dive(subject)
                .map(this::forDive)
                .or(() -> KebabCaseEnum.of(DesignPhase.class, subject).map(this::forStep))
                .map(this::first)
                .orElseGet(this::next);
    }

    private Optional<Reply> first(Stream<Reply> hints) {
        return hints.filter(hint -> !hint.words().isEmpty() && !now.transcript().hasHinted(hint.words()))
                .findFirst();
    }

    /// The arithmetic behind a part that's overloaded at peak; may be empty.
    private String limit() {
        return now.design()
                .drawn((_, _) -> {})
                .filter(design -> design.question(Optional.empty()).isEmpty())
                .flatMap(design -> Optional.of(peak.apply(design))
                        .filter(outcome -> outcome.capacity() < outcome.load())
                        .flatMap(design::limit))
                .orElse("");
    }

    private Stream<Reply> forStep(DesignPhase step) {
        return switch (step) {
            case CLARIFY ->
                Stream.of(nudge("Find out what it has to do, how much traffic it gets, and how fast and reliable it"
                        + " has to be."));
            case ESTIMATE ->
                Stream.of(nudge("Start with the requests in one day. Turn that into a rate per second, and then allow"
                        + " for the peak."));
            case DESIGN ->
                now.drawing().isBlank()
                        ? Stream.of(nudge("Take the most common request, and draw each part it passes through, from the"
                                + " client to the stored data."))
                        : Stream.of(
                                fix(missingPath(Optional.empty())),
                                now.isSimulated()
                                        ? fix(limit())
                                        : nudge("Follow one write through your drawing, and then a read of the same"
                                                + " data. Where could either one go wrong?"));
            case DEEP_DIVE, WRAP_UP ->
                Stream.of(nudge("Look for your busiest part, and for any part that has only one machine."));
        };
    }

    private Stream<Reply> forDive(DeepDiveQuestion dive) {
        Optional<DesignSession.DiveRun> run = now.results().last(dive);
        Reply path = fix(now.runs().tried(dive) ? missingPath(Optional.of(dive)) : "");
        Reply trace =
                nudge("Follow one request through your drawing while that happens. Where does it first go wrong?");
        if (dive.event().isPresent() && run.isEmpty()) {
            return Stream.of(path, trace);
        }
        DeepDiveQuestion fitted = now.fitted(dive);
        Reply first = run.filter(it -> !dive.isGrowth() && now.results().failed(dive, it))
                .filter(it -> DesignInterviewer.repeatsCalls(fitted, it) || hasLead(dive, fitted))
                .map(it -> now.scale()
                        .fill(
                                DesignInterviewer.missed(fitted, it)
                                        .replace("{result}", "")
                                        .strip(),
                                MetricFormat.words(it.outcome())))
                .map(DesignHints::fix)
                .orElse(trace);
        String firstSentence = now.scale().fill(fitted.strong()).split("(?<=\\.)\\s", 2)[0];
        return Stream.of(path, first, fix(firstSentence));
    }

    /// Whether the deep dive has a follow-up that points to its fix, and still fits the drawing.
    private static boolean hasLead(DeepDiveQuestion dive, DeepDiveQuestion fitted) {
        return dive.missed().equals(fitted.missed())
                && dive.missed()
                        .filter(words -> !EMPTY_QUESTION.matcher(words.strip()).find())
                        .isPresent();
    }

    private String missingPath(Optional<DeepDiveQuestion> dive) {
        return now.design().drawn((_, _) -> {}).map(it -> it.hint(dive)).orElse("");
    }

    private static Reply nudge(String words) {
        return Reply.about(Move.HINT, Topic.Hint.of(words), words).withHelp(Reply.NUDGE);
    }

    private static Reply fix(String words) {
        return Reply.about(Move.HINT, Topic.Hint.of(words), words).withHelp(Reply.FIX);
    }
}
