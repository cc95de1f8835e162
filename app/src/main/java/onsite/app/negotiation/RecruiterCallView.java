package onsite.app.negotiation;

import java.util.List;
import onsite.app.web.Form;
import onsite.career.negotiation.DialogueLine;
import onsite.career.negotiation.MoveOption;
import onsite.career.negotiation.NegotiationMove;

/// View model of a call with a recruiter.
///
/// @param seq the number of the next move
/// @param left until the deadline, such as `1` and `day left`
/// @param rows each pay component, as first offered and now
/// @param others other yearly averages to compare with
/// @param told facts that the recruiter has revealed
/// @param open facts that the candidate doesn't know yet
/// @param complaint the validation error; usually empty
/// @param sent the submitted amounts, and any question about them
public record RecruiterCallView(
        String id,
        int seq,
        String company,
        String person,
        List<Day> days,
        Left left,
        List<Talk> talks,
        List<Option> options,
        List<Row> rows,
        List<Row> others,
        List<String> told,
        List<String> open,
        String complaint,
        Form sent) {

    public List<Option> options(boolean rare) {
        return options.stream().filter(option -> option.isRare() == rare).toList();
    }

    public record Day(String name, boolean done, boolean today) {}

    public record Left(String number, String unit) {}

    /// One day's dialogue.
    public record Talk(String day, List<DialogueLine> lines) {}

    /// @param amount the default or submitted amount; empty if the sentence has none
    public record Option(MoveOption saying, String amount, boolean chosen, String note) {
        /// Rare options are collapsed, so that the page fits on a laptop screen.
        boolean isRare() {
            return saying.kind().perk().isPresent() || saying.kind() == NegotiationMove.Kind.WALK;
        }

        /// The rest of the sentence, with a leading space unless it's only punctuation.
        public String after() {
            return (saying.after().length() > 1 ? " " : "") + saying.after() + "”";
        }
    }

    public record Row(String name, String first, String now, boolean changed) {
        /// Whether this part was zero at first, and still is.
        public boolean none() {
            return !changed && now.chars().noneMatch(each -> each >= '1' && each <= '9');
        }
    }
}
