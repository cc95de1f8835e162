package onsite.app.group.people;

import io.javalin.http.Context;
import java.util.List;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.Member;

/// A row in a list of revocable tokens or invitations.
///
/// @param renewable whether the reader may get a new link for it
public record AuthTokenListItem(long n, String note, String role, String until, boolean renewable) {
    static List<AuthTokenListItem> of(List<AuthToken> tokens, AppContext app) {
        return tokens.stream().map(token -> of(token, false, app)).toList();
    }

    static List<AuthTokenListItem> ofInvitations(List<AuthToken> invitations, Member reader, AppContext app) {
        return invitations.stream()
                .map(invitation -> of(invitation, InvitationService.mayRenew(reader, invitation), app))
                .toList();
    }

    private static AuthTokenListItem of(AuthToken ticket, boolean renewable, AppContext app) {
        return new AuthTokenListItem(
                ticket.n(),
                ticket.note().isEmpty() ? "Unnamed" : ticket.note(),
                ticket.role().id(),
                app.formatted(ticket.expires()).day(),
                renewable);
    }

    /// Finds the one whose number is in the path.
    static AuthToken named(Context context, List<AuthToken> among) {
        return numbered(context.pathParam("n"), among);
    }

    static AuthToken numbered(String n, List<AuthToken> among) {
        return among.stream()
                .filter(ticket -> String.valueOf(ticket.n()).equals(n))
                .findFirst()
                .orElseThrow(() -> Refusals.notFound("Already gone", "It was used or withdrawn, or has expired."));
    }
}
