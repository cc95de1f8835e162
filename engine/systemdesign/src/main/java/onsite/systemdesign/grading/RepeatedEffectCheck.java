package onsite.systemdesign.grading;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.exercise.interview.Grade;
import onsite.systemdesign.RequestPathRequirement;
import onsite.systemdesign.drawing.DiagramShapeExtractor;
import onsite.systemdesign.drawing.DrawingAnnotations;
import onsite.systemdesign.faults.CandidateDesign;
import onsite.systemdesign.faults.RepeatedEffects;
import onsite.systemdesign.routes.ResultAssumptions;
import onsite.systemdesign.session.DesignDiscussion;
import onsite.systemdesign.session.DesignSession;

/// Reports whether the final design can repeat an effect, such as a charge.
record RepeatedEffectCheck(DesignSession session, CandidateDesign design, ResultAssumptions assumptions) {
    private static final Pattern DEDUPLICATION = Pattern.compile("(?i)idempot|de-?dup");

    /// A run may be too lucky to show a repeat, so the drawing decides.
    Optional<DesignFinding> finding() {
        Optional<RequestPathRequirement> failover = design.unmet().stream()
                .filter(RepeatedEffectCheck::isAboutRepeats)
                .findFirst();
        Optional<RequestPathRequirement> cause =
                failover.or(() -> RepeatedEffects.unkeyedRetry(design.architecture(), session.interview()));
        boolean wasSeen = session.measured().values().stream().anyMatch(outcome -> outcome.twice() > 0);
        if (cause.isEmpty() && !wasSeen) {
            return Optional.empty();
        }
        List<String> assumed = new ArrayList<>(assumptions.ofRepeatedEffect());
        if (cause.isEmpty()) {
            assumed.add("Onsite assumed that only an idempotency key on an arrow removes duplicates.");
        } else if (failover.isEmpty() && assumed.isEmpty() && mayHaveKeyInWords()) {
            assumed.add("Onsite went by the arrow's settings, and assumed that nothing else removes duplicates.");
        }
        String text = cause.map(RequestPathRequirement::hint).orElse("")
                + (wasSeen ? " Some requests took effect twice in the simulation." : "");
        return Optional.of(DesignFinding.of("Repeated effects", wasSeen ? "Seen" : "Possible", text.strip(), assumed)
                .failing("Your design can do the same work twice.")
                .atMost(Grade.NO));
    }

    /// Only a reader can tell whether such words are about the retried call.
    private boolean mayHaveKeyInWords() {
        Stream<String> messages = session.discussion().messages().stream().map(DesignDiscussion.Message::text);
        Stream<String> written = Stream.of(
                session.written(DesignDiscussion.API),
                session.written(DesignDiscussion.DATA),
                new DrawingAnnotations(session.drawing()).all(),
                String.join(" ", DiagramShapeExtractor.names(session.drawing())));
        return Stream.concat(messages, written).anyMatch(DEDUPLICATION.asPredicate());
    }

    static boolean isAboutRepeats(RequestPathRequirement need) {
        return need.says().equals(RequestPathRequirement.ONCE);
    }
}
