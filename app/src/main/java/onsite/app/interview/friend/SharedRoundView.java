package onsite.app.interview.friend;

import java.util.List;
import java.util.Optional;
import onsite.app.interview.mock.MockHomeView;
import onsite.app.interview.mock.RoundTimer;
import onsite.app.platform.drawing.DesignCanvas;
import onsite.app.platform.html.Html;
import onsite.app.platform.report.ProblemStatement;
import onsite.app.platform.report.SubmissionResultView;
import onsite.debrief.Fact;
import onsite.exercise.Language;

/// The view model of a round with a friend, for one participant. The candidate's has no [Guide], so no template can
/// leak an answer.
///
/// @param task empty for the candidate until the clock starts
/// @param languages empty in a system design round
/// @param shown the texts that the interviewer has shown the candidate, in order
/// @param result of the latest run
/// @param judgedCode the code of that run
public record SharedRoundView(
        Seat seat,
        boolean paused,
        Optional<Task> task,
        List<Language> languages,
        String language,
        List<Shown> shown,
        Optional<SubmissionResultView> result,
        Optional<String> judgedCode,
        Optional<Guide> guide,
        Access access) {
    /// The participant's state that the page's script needs.
    ///
    /// @param other the other participant's name; empty until a friend has joined
    /// @param there whether they're connected
    public record Seat(
            String address,
            String title,
            String side,
            boolean host,
            String other,
            boolean there,
            String phase,
            String stamp) {
        public boolean interviews() {
            return side.equals(RoomPresenceRegistry.Side.INTERVIEWER.id());
        }
    }

    /// @param statement of a problem; `asks` is used without one
    /// @param sampleInput shows how to write an input
    public record Task(String name, Optional<ProblemStatement> statement, Html asks, String sampleInput) {}

    public record Shown(boolean hint, Html text) {}

    /// The interviewer-only material.
    ///
    /// @param lookedFor in the current stage
    /// @param strong the points of a strong answer
    public record Guide(
            RoundTimer timer,
            List<String> lookedFor,
            List<Prompt> answers,
            List<Prompt> hints,
            List<Prompt> followUps,
            List<String> strong,
            Optional<DesignCanvas> reference,
            Html bar) {}

    /// @param question empty for a hint
    /// @param shown whether it was shown to the candidate
    public record Prompt(int index, Html question, Html answer, boolean shown) {}

    /// The debrief that both participants see.
    ///
    /// @param why the vote doesn't count; may be empty
    /// @param work the code, or the diagram as text
    /// @param notes the interviewer's; empty for the candidate, unless they were shared
    /// @param bar empty for the candidate
    public record Debrief(
            Seat seat,
            String subject,
            String headline,
            String why,
            Html remark,
            List<Fact> facts,
            boolean design,
            String work,
            Optional<DesignCanvas> picture,
            List<String> strong,
            List<Prompt> followUps,
            String notes,
            boolean notesShared,
            Optional<Html> bar,
            boolean graded,
            Access access) {}

    /// The invitation link and its network settings.
    ///
    /// @param link for the host to send; empty for the friend, and once it no longer works
    /// @param until when the link expires, such as `December 27, 18:00 UTC`
    /// @param networks that the host could open the round to; empty on a group's server
    /// @param home whether Onsite runs on the host's own computer
    /// @param open whether the round is open to the local network
    public record Access(
            String link,
            String until,
            boolean withdrawn,
            boolean home,
            List<LocalNetworkSharing.Choice> networks,
            boolean open) {}

    /// The host's page until the friend joins.
    public record Invitation(Seat seat, String subject, Access access) {}

    /// The friend's first page.
    ///
    /// @param secret that will identify them, so that pressing Start twice does no harm
    /// @param name theirs, if they're signed in to a group
    public record Welcome(
            String address, String host, boolean interviews, String subject, String secret, String name) {}

    /// The form for a new link.
    ///
    /// @param problem the slug of the problem that was chosen; may be empty
    public record New(String name, String problem, String problemName, List<MockHomeView.Past> past) {}
}
