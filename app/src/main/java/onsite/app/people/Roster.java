package onsite.app.people;

import java.text.Collator;
import java.util.Locale;
import onsite.app.store.Member;
import onsite.app.store.Role;
import onsite.app.store.Store;
import onsite.app.store.Ticket;
import onsite.app.web.Refusal;

/// Changes who belongs to the group, and keeps at least one administrator.
record Roster(Store store) {
    void setRole(Member member, Role role) {
        store.together(() -> {
            store.members().setRole(member.person(), role);
            if (!role.includes(member.role())) {
                // Or they could get their old role back through one of them.
                store.tickets().withdrawAll(member.person(), Ticket.Kind.INVITATION);
                withdrawResetLinks(member);
            }
            requireAdministrator(member);
        });
    }

    /// @param confirmation what somebody typed to show that they mean it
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

    /// A former administrator may have kept a link that opens another one's account. Links don't
    /// say who made them, so all of them end.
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
