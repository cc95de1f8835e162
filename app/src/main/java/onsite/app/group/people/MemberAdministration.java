package onsite.app.group.people;

import java.text.Collator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import onsite.app.platform.html.Form;
import onsite.app.platform.store.GroupScope;
import onsite.app.platform.store.Store;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.Member;
import onsite.app.platform.web.Role;

/// Changes names and roles, and removes members, ensuring that at least one administrator remains.
record MemberAdministration(Store store) {
    /// Reads the field `name`; adds a form error if the member can't have it. Anyone may keep the name they have.
    void rename(Member member, Form form, InvitationService invitations) {
        String name = form.value("name");
        if (name.equals(member.name())) {
            return;
        }
        store.inTransaction(GroupScope.ACCOUNTS, () -> {
            List<Member> others = new MemberStore(store)
                    .all().stream()
                            .filter(other -> !other.person().equals(member.person()))
                            .toList();
            DisplayNames.objection(name, others)
                    .or(() -> invitations.objection(name, Optional.empty()))
                    .ifPresentOrElse(
                            why -> form.complain("name", why),
                            () -> new MemberStore(store).setName(member.person(), name));
        });
    }

    void setRole(Member member, Role role) {
        store.inTransaction(GroupScope.ACCOUNTS, () -> {
            new MemberStore(store).setRole(member.person(), role);
            if (!role.includes(member.role())) {
                // Otherwise they could regain their old role through one of their invitations.
                new AuthTokenStore(store).withdrawPrivilegedInvitations(member.person());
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
            throw Refusals.invalid(
                    "Nothing was deleted", "To delete this account, type its name: " + member.name() + ".");
        }
        store.inTransaction(GroupScope.EVERYTHING, () -> {
            new AuthTokenStore(store).detachMemberInvitations(member.person());
            new MemberStore(store).remove(member.person());
            withdrawResetLinks(member);
            requireAdministrator(member);
        });
    }

    /// A former administrator may have kept a reset link to someone else's account. Links don't record who issued
    /// them, so this revokes all of them.
    private void withdrawResetLinks(Member former) {
        if (former.role() == Role.ADMINISTRATOR) {
            new AuthTokenStore(store).withdrawAll(AuthToken.Kind.RESET);
        }
    }

    private void requireAdministrator(Member changed) {
        if (changed.role() == Role.ADMINISTRATOR
                && new MemberStore(store).all().stream().noneMatch(member -> member.role() == Role.ADMINISTRATOR)) {
            throw Refusals.conflict("The last administrator", "Make somebody else an administrator first.");
        }
    }
}
