package onsite.app.negotiation;

import java.util.List;
import java.util.Optional;
import onsite.app.rounds.DebriefView;
import onsite.career.negotiation.NegotiationDebrief;

/// The result of a practice call: the shared debrief, plus what's specific to a negotiation.
///
/// @param percent of what the company would have added to its first offer
public record NegotiationResultView(
        String id,
        String person,
        DebriefView debrief,
        int percent,
        Optional<NegotiationDebrief.Next> next,
        List<Said> moves,
        List<RecruiterCallView.Talk> talks) {

    /// @param gained such as `Gained $20K.` or `Lost $20K.`
    /// @param gain the sign of what was gained
    /// @param missed such as `Missed $20K.`; empty if there was no more to get
    public record Said(String day, String said, String note, String gained, int gain, String missed) {}
}
