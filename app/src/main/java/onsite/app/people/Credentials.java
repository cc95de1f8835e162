package onsite.app.people;

import java.time.Clock;
import java.util.Optional;
import onsite.app.store.Guesses;
import onsite.app.store.Member;
import onsite.app.store.Person;
import onsite.app.store.Store;
import onsite.app.store.Ticket;
import onsite.app.web.Form;
import onsite.app.web.Refusal;

/// Authenticates members and manages their passwords. Each sign-in method returns the secret for the session cookie.
///
/// Passwords are hashed outside of transactions, because those block every other writer.
final class Credentials {
    private final Store store;
    private final Clock clock;
    private final Invitations invitations;
    private final Passwords passwords = new Passwords();

    Credentials(Store store, Clock clock) {
        this.store = store;
        this.clock = clock;
        this.invitations = new Invitations(store, clock);
    }

    /// Empty if another account has this email; the invitation then stays valid.
    Optional<String> join(String invitation, String name, String email, String password) {
        String hash = passwords.hash(password);
        return store.atOnce(() -> {
            var _ = invitations.open(invitation);
            if (store.members().withEmail(email).isPresent()) {
                return Optional.empty();
            }
            Person person = invitations.accept(invitation, name).person();
            store.members().setPassword(person, email, hash);
            store.guesses().forget(email);
            return Optional.of(admit(person));
        });
    }

    /// Empty if the email or the password is wrong.
    ///
    /// @throws Refusal after too many attempts, even if this one is right
    Optional<String> signIn(String email, String password) {
        Optional<Person> person = store.members().withEmail(email).map(Member::person);
        Optional<String> hash = person.flatMap(store.members()::password);
        boolean right = passwords.matches(password, hash);
        return store.atOnce(() -> {
            if (!store.guesses().allow(email, clock.instant())) {
                throw new Refusal(
                        429,
                        "Too many attempts",
                        "Somebody has tried too many passwords for this email. Wait %d minutes, or ask an administrator for a link to reset it."
                                .formatted(Guesses.WINDOW.toMinutes()));
            }
            // The password may have been changed while it was checked.
            if (!right || !person.flatMap(store.members()::password).equals(hash)) {
                return Optional.empty();
            }
            store.guesses().forget(email);
            return person.map(this::admit);
        });
    }

    /// Signs in an existing member, leaving any invitation unused, or else accepts the invitation.
    ///
    /// @throws Refusal if there's neither an account nor an invitation
    String signIn(Provider.Identity identity, Optional<String> invitation) {
        return store.atOnce(() -> admit(store.members()
                .knownTo(identity.issuer(), identity.subject())
                .orElseGet(() -> join(identity, invitation))
                .person()));
    }

    private Member join(Provider.Identity identity, Optional<String> invitation) {
        if (invitation.isEmpty()) {
            throw new Refusal(
                    403,
                    "You aren't a member yet",
                    "Ask your teacher or administrator for an invitation, and open its link.");
        }
        Member member = invitations.accept(invitation.get(), identity.name());
        store.members().setSubject(member.person(), identity.issuer(), identity.subject());
        return member;
    }

    /// Empty if the current password is wrong.
    Optional<String> change(Member member, String current, String password) {
        return signIn(email(member), current).map(proof -> replace(Ticket.Kind.BROWSER, proof, password));
    }

    boolean isPassword(Member member, String password) {
        Optional<String> cookie = signIn(email(member), password);
        cookie.ifPresent(this::signOut);
        return cookie.isPresent();
    }

    /// Reads the field `email`; adds a form error if another account has it.
    void changeEmail(Member member, Form form) {
        var _ = email(member);
        String email = form.value("email");
        store.together(() -> {
            if (store.members()
                    .withEmail(email)
                    .filter(other -> !other.person().equals(member.person()))
                    .isPresent()) {
                form.complain("email", "Another account has this email.");
            } else {
                store.members().setEmail(member.person(), email);
            }
        });
    }

    /// Issues a password reset link, and revokes older ones.
    ///
    /// @return its secret
    String offerReset(Member member) {
        var _ = email(member);
        return store.atOnce(() -> {
            store.tickets().withdrawAll(member.person(), Ticket.Kind.RESET);
            return store.tickets().issue(Ticket.Kind.RESET, member.person(), "", clock.instant());
        });
    }

    /// @throws Refusal if the link doesn't work
    Member resetting(String link) {
        return holder(Ticket.Kind.RESET, Fields.whole(link));
    }

    String reset(String link, String password) {
        return replace(Ticket.Kind.RESET, link, password);
    }

    private String replace(Ticket.Kind kind, String proof, String password) {
        String hash = passwords.hash(password);
        return store.atOnce(() -> {
            Member member = holder(kind, proof);
            store.members().setPassword(member.person(), email(member), hash);
            store.guesses().forget(email(member));
            signOutEverywhere(member.person());
            return admit(member.person());
        });
    }

    private Member holder(Ticket.Kind kind, String secret) {
        return store.members()
                .holding(kind, secret, clock.instant())
                .orElseThrow(() -> new Refusal(
                        404,
                        "This link no longer works",
                        "It was used or replaced by a newer one, or it's more than %d days old. Ask an administrator for a new one."
                                .formatted(Ticket.Kind.RESET.life().toDays())));
    }

    private static String email(Member member) {
        return member.email()
                .orElseThrow(() -> new Refusal(
                        409,
                        "No password",
                        "This account signs in through your group's provider, so it has no" + " password here."));
    }

    private String admit(Person person) {
        return store.tickets().issue(Ticket.Kind.BROWSER, person, "", clock.instant());
    }

    void signOut(String cookie) {
        store.tickets().find(Ticket.Kind.BROWSER, cookie, clock.instant()).ifPresent(store.tickets()::withdraw);
    }

    /// Also revokes API tokens: an intruder may have created one.
    void signOutEverywhere(Person person) {
        store.together(() -> {
            store.tickets().withdrawAll(person, Ticket.Kind.BROWSER);
            store.tickets().withdrawAll(person, Ticket.Kind.TOKEN);
            store.tickets().withdrawAll(person, Ticket.Kind.RESET);
        });
    }
}
