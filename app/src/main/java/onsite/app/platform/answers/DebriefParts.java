package onsite.app.platform.answers;

import java.util.Optional;
import onsite.app.platform.html.Html;
import onsite.app.platform.registry.Recommendation;
import onsite.app.platform.store.SessionId;

/// A mock round's debrief, for any page that shows it.
///
/// @param head the grade, or else what was measured
/// @param text the reader's debrief, or the ways to get one
/// @param lines the whole round, which quotes link to
/// @param next the exercise for its main weakness
/// @param round its id; empty if a teacher can't read this kind of round
public record DebriefParts(
        Html head,
        Html text,
        Html facts,
        Html coach,
        Html lines,
        Optional<Recommendation> next,
        Optional<SessionId> round) {}
