package onsite.app.people;

import java.text.Collator;
import java.util.Locale;
import onsite.app.store.Member;
import onsite.app.store.Role;
import onsite.app.store.Store;
import onsite.app.store.Ticket;
import onsite.app.web.Refusal;

/// Changes roles and removes members, ensuring that at least one administrator remains.
record Roster(Store store) {
    void setRole(Member member, Role role) {
        store.together(() -> {
            store.members().setRole(member.person(), role);
            if (!role.includes(member.role())) {
                // Otherwise they could regain their old role through one of their invitations.
                store.tickets().withdrawAll(member.person(), Ticket.Kind.INVITATION);
                withdrawResetLinks(member);
            }
            requireAdministrator(member);
        });
    }

    /// @param confirmation the member's name, typed to confirm
    void remove(Member member, String confirmation) {
        Collator letters = Collator.getInstance(Locale.US);
        letters.setStrength(Collator.PRIMARY); // not every keyboard has an í
        if (confirmation.isBlank() || !letters.equals(confirmation, member.name())) {
            throw new Refusal(
                    422, "Nothing was deleted", "To delete this account, type its name: " + member.name() + ".");
        }
        store.together(() -> {
            store.members().remove(member.person());
            withdrawResetLinks(member);
            requireAdministrator(member);
        });
    }

    /// A former administrator may have kept a reset link to someone else's account. Links don't record who issued them,
    /// so this revokes all of them.
    private void withdrawResetLinks(Member former) {
        if (former.role() == Role.ADMINISTRATOR) {
            store.tickets().withdrawAll(Ticket.Kind.RESET);
        }
    }

    private void requireAdministrator(Member changed) {
        if (changed.role() == Role.ADMINISTRATOR
                && store.members().all().stream().noneMatch(member -> member.role() == Role.ADMINISTRATOR)) {
            throw new Refusal(409, "The last administrator", "Make somebody else an administrator first.");
        }
    }
}
