package onsite.app.people;

import java.time.Clock;
import java.util.List;
import java.util.Optional;
import onsite.app.store.Member;
import onsite.app.store.Role;
import onsite.app.store.Store;
import onsite.app.store.Ticket;
import onsite.app.web.Refusal;

/// The only way to an account. An invitation works once, and looking at it changes nothing.
public record Invitations(Store store, Clock clock) {
    public static final int AT_ONCE_MAX = 500;
    static final String PATH = "/join/";
    private static final String FIRST = "The first administrator";

    /// The path of a new invitation, as long as the group has no administrator.
    public Optional<String> first() {
        return store.members().all().stream().anyMatch(each -> each.role() == Role.ADMINISTRATOR)
                ? Optional.empty()
                : Optional.of(send(Optional.empty(), Role.ADMINISTRATOR, FIRST));
    }

    /// The path of a new invitation that no member sent.
    public String fromCommandLine(Role role) {
        return send(Optional.empty(), role, "From the command line");
    }

    /// @param sender empty for the command line
    /// @return the path of the invitation
    String send(Optional<Member> sender, Role role, String note) {
        return PATH + store.tickets().invite(sender.map(Member::person), role, note, clock.instant());
    }

    /// The open ones that somebody may see and withdraw: a teacher's own, or all.
    List<Ticket> managedBy(Member member) {
        return member.role() == Role.ADMINISTRATOR
                ? store.tickets().invitations(clock.instant())
                : store.tickets().of(member.person(), Ticket.Kind.INVITATION, clock.instant());
    }

    Optional<Ticket> find(String secret) {
        return store.tickets().find(Ticket.Kind.INVITATION, secret, clock.instant());
    }

    /// @throws Refusal if it doesn't work
    Ticket open(String secret) {
        return find(Fields.whole(secret))
                .orElseThrow(() -> new Refusal(
                        404,
                        "This invitation no longer works",
                        "It was used or withdrawn, or it's more than %d days old. If you've joined already, sign in. Otherwise, ask for a new one."
                                .formatted(Ticket.Kind.INVITATION.life().toDays())));
    }

    /// Uses it up. Call this inside a transaction that also gives the member a way to sign in.
    Member accept(String secret, String name) {
        Ticket invitation = open(secret);
        store.tickets().withdraw(invitation);
        if (invitation.role() == Role.ADMINISTRATOR) {
            // Every start printed another one, and logs are kept for a long time.
            store.tickets().invitations(clock.instant()).stream()
                    .filter(other -> other.person().isEmpty() && other.note().equals(FIRST))
                    .forEach(store.tickets()::withdraw);
        }
        return store.members().add(name, invitation.role(), clock.instant());
    }
}
