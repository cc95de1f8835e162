package onsite.app.group.people;

import io.javalin.http.Context;
import java.util.List;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.text.Refusals;

/// A row in a list of revocable tokens or invitations.
public record AuthTokenListItem(long n, String note, String role, String until) {
    static List<AuthTokenListItem> of(List<AuthToken> tickets, AppContext app) {
        return tickets.stream()
                .map(ticket -> new AuthTokenListItem(
                        ticket.n(),
                        ticket.note().isEmpty() ? "Unnamed" : ticket.note(),
                        ticket.role().id(),
                        app.formatted(ticket.expires()).day()))
                .toList();
    }

    /// Finds the one whose number is in the path.
    static AuthToken named(Context context, List<AuthToken> among) {
        return among.stream()
                .filter(ticket -> String.valueOf(ticket.n()).equals(context.pathParam("n")))
                .findFirst()
                .orElseThrow(() -> Refusals.notFound("Already gone", "It was used or withdrawn, or has expired."));
    }
}
