package onsite.systemdesign;

import java.util.List;
import java.util.Optional;
import onsite.systemdesign.session.DesignSession;

/// Something that must never happen in a system. The interviewer asks about it, and a reader is told.
///
/// @param name for the debrief, such as `No double charge`
/// @param ask sets the scenario, without giving away the fix
/// @param note tells a reader what prevents it, and which tempting answers don't
/// @param dive the id of a deep dive that asks the same thing
/// @param drawing the rules that find a way for it to happen in a drawing
public record Invariant(String name, String ask, String note, Optional<String> dive, List<DrawingRule> drawing) {
    public static final String TOPIC = "invariant ";
    public static final String LAG = "Replica lag";

    public Invariant {
        drawing = List.copyOf(drawing);
    }

    /// Files the candidate's messages about it, like the id of a deep dive.
    public String topic() {
        return TOPIC + name;
    }

    /// A sentence about what puts it at risk in the current drawing.
    public Optional<String> risk(DesignSession session) {
        if (drawing.isEmpty()) {
            return Optional.empty();
        }
        return session.design()
                .asMeant()
                .flatMap(design -> drawing.stream()
                        .flatMap(rule -> rule.find(design).stream())
                        .findFirst())
                .map(clause -> "In your drawing, " + clause + ".");
    }

    /// The question, after whatever the interviewer has noticed in the drawing.
    public String question(DesignSession session) {
        return risk(session).map(risk -> risk + " ").orElse("")
                + session.scale().fill(ask);
    }

    /// Any design that reads from a replica gets this question, although some staleness may be fine.
    public static Invariant aboutLagOf(String replica) {
        return new Invariant(
                LAG,
                "%s runs behind its primary. Somebody reads from it right after a write. What do they see?"
                        .formatted(MetricFormat.label(replica)),
                "Reading from the primary after a write works, and so does waiting until the replica has caught up. So does showing why a stale read does no harm here.",
                Optional.empty(),
                List.of());
    }
}
