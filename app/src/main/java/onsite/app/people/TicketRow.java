package onsite.app.people;

import io.javalin.http.Context;
import java.util.List;
import onsite.app.desk.House;
import onsite.app.store.Ticket;
import onsite.app.web.Moment;
import onsite.app.web.Refusal;

/// A row in a list of revocable tokens or invitations.
public record TicketRow(long n, String note, String role, String until) {
    static List<TicketRow> of(List<Ticket> tickets, House house) {
        return tickets.stream()
                .map(ticket -> new TicketRow(
                        ticket.n(),
                        ticket.note().isEmpty() ? "Unnamed" : ticket.note(),
                        ticket.role().word(),
                        Moment.of(ticket.expires(), house.now(), house.zone()).day()))
                .toList();
    }

    /// Finds the one whose number is in the path.
    static Ticket named(Context context, List<Ticket> among) {
        return among.stream()
                .filter(ticket -> String.valueOf(ticket.n()).equals(context.pathParam("n")))
                .findFirst()
                .orElseThrow(() -> new Refusal(404, "Already gone", "It was used or withdrawn, or has expired."));
    }
}
