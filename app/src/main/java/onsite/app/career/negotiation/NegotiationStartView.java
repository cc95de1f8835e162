package onsite.app.career.negotiation;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.html.FormattedTime;
import onsite.career.negotiation.NegotiationSetup;
import onsite.career.negotiation.Recruiter;
import onsite.career.negotiation.StrategyResult;

/// View model of the negotiation start page: suggested practice, other recruiters, the candidate's own offer, and past
/// results.
///
/// @param open the newest unfinished practice
/// @param own the form for the candidate's own offer
/// @param prepared the offer in that form, if another page linked to it and it's complete
public record NegotiationStartView(
        Optional<Past> open,
        Call next,
        List<Call> others,
        NegotiationOfferForm own,
        Optional<Call> prepared,
        List<Recruiter> recruiters,
        List<Past> past,
        List<StrategyResult> outcomes,
        List<String> assumptions) {

    /// @param id of a ready-made offer; may be empty
    public record Call(String id, NegotiationSetup setup) {
        /// The other offer and the current pay; may be empty.
        public String rival() {
            return setup.rival()
                            .map(rival -> rival.company() + " offered you " + setup.words(rival.average()) + " a year.")
                            .orElse("")
                    + setup.current()
                            .map(pay -> " You make " + setup.words(pay) + " a year now.")
                            .orElse("");
        }
    }

    /// @param result such as `+$98K`, or `2 days left`
    public record Past(String id, String company, String person, FormattedTime at, String result) {}
}
