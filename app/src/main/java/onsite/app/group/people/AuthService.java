package onsite.app.group.people;

import java.time.Clock;
import java.util.Optional;
import onsite.app.platform.html.Form;
import onsite.app.platform.store.GroupScope;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.Member;

/// Authenticates members and manages their passwords. Each sign-in method returns the secret for the session cookie.
///
/// Passwords are hashed outside of transactions, because those block every other sign-in.
final class AuthService {
    private final Store store;
    private final Clock clock;
    private final InvitationService invitations;
    private final PasswordHasher passwords = new PasswordHasher();

    AuthService(Store store, Clock clock) {
        this.store = store;
        this.clock = clock;
        this.invitations = new InvitationService(store, clock);
    }

    /// Reads the fields `name` and `email`. If either is taken, adds a form error and returns nothing; the invitation
    /// then stays valid.
    Optional<String> join(String invitation, Form form, String password) {
        String name = form.value("name");
        String email = form.value("email");
        String hash = passwords.hash(password);
        return store.callInTransaction(GroupScope.ACCOUNTS, () -> {
            AuthToken own = invitations.open(invitation);
            if (new MemberStore(store).withEmail(email).isPresent()) {
                form.complain("email", "Somebody has already joined with this email.");
            }
            DisplayNames.objection(name, new MemberStore(store).all())
                    .or(() -> invitations.objection(name, Optional.of(own)))
                    .ifPresent(why -> form.complain("name", why));
            if (form.hasComplaints()) {
                return Optional.empty();
            }
            PersonId person = invitations.accept(invitation, name).person();
            new MemberStore(store).setPassword(person, email, hash);
            new LoginRateLimiter(store).forget(email);
            return Optional.of(admit(person));
        });
    }

    /// Empty if the email or the password is wrong.
    ///
    /// @throws RefusalException after too many attempts, even if this one is right
    Optional<String> signIn(String email, String password) {
        Optional<PersonId> person = new MemberStore(store).withEmail(email).map(Member::person);
        Optional<String> hash = person.flatMap(new MemberStore(store)::password);
        boolean right = passwords.matches(password, hash);
        return store.callInTransaction(GroupScope.ACCOUNTS, () -> {
            if (!new LoginRateLimiter(store).allow(email, clock.instant())) {
                throw Refusals.tooMany(
                        "Too many attempts",
                        "Somebody has tried too many passwords for this email. Wait %d minutes, or ask an administrator for a link to reset it."
                                .formatted(LoginRateLimiter.WINDOW.toMinutes()));
            }
            // The password may have been changed while it was checked.
            if (!right || !person.flatMap(new MemberStore(store)::password).equals(hash)) {
                return Optional.empty();
            }
            new LoginRateLimiter(store).forget(email);
            return person.map(this::admit);
        });
    }

    /// Signs in an existing member, who uses an invitation only if it's to a class, or else accepts the invitation.
    ///
    /// @throws RefusalException if there's neither an account nor an invitation
    String signIn(OidcProvider.Identity identity, Optional<String> invitation) {
        return store.callInTransaction(GroupScope.ACCOUNTS, () -> {
            Optional<Member> known = new MemberStore(store).withOidcSubject(identity.issuer(), identity.subject());
            known.ifPresent(member -> invitation.ifPresent(secret -> invitations.enroll(secret, member)));
            return admit(known.orElseGet(() -> join(identity, invitation)).person());
        });
    }

    private Member join(OidcProvider.Identity identity, Optional<String> invitation) {
        if (invitation.isEmpty()) {
            throw Refusals.forbidden(
                    "You aren't a member yet",
                    "Ask your teacher or administrator for an invitation, and open its link.");
        }
        Member member = invitations.accept(
                invitation.get(), DisplayNames.available(identity.name(), new MemberStore(store).all()));
        new MemberStore(store).setSubject(member.person(), identity.issuer(), identity.subject());
        return member;
    }

    /// Empty if the current password is wrong.
    Optional<String> change(Member member, String current, String password) {
        return signIn(email(member), current).map(proof -> replace(AuthToken.Kind.BROWSER, proof, password));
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
        store.inTransaction(GroupScope.ACCOUNTS, () -> {
            if (new MemberStore(store)
                    .withEmail(email)
                    .filter(other -> !other.person().equals(member.person()))
                    .isPresent()) {
                form.complain("email", "Another account has this email.");
            } else {
                new MemberStore(store).setEmail(member.person(), email);
            }
        });
    }

    /// Issues a password reset link, and revokes older ones.
    ///
    /// @return its secret
    String offerReset(Member member) {
        var _ = email(member);
        return store.callInTransaction(GroupScope.ACCOUNTS, () -> {
            new AuthTokenStore(store).withdrawAll(member.person(), AuthToken.Kind.RESET);
            return new AuthTokenStore(store).issue(AuthToken.Kind.RESET, member.person(), "", clock.instant());
        });
    }

    /// @throws RefusalException if the link doesn't work
    Member resetting(String link) {
        return holder(AuthToken.Kind.RESET, AccountFormParser.whole(link));
    }

    String reset(String link, String password) {
        return replace(AuthToken.Kind.RESET, link, password);
    }

    private String replace(AuthToken.Kind kind, String proof, String password) {
        String hash = passwords.hash(password);
        return store.callInTransaction(GroupScope.ACCOUNTS, () -> {
            Member member = holder(kind, proof);
            new MemberStore(store).setPassword(member.person(), email(member), hash);
            new LoginRateLimiter(store).forget(email(member));
            signOutEverywhere(member.person());
            return admit(member.person());
        });
    }

    private Member holder(AuthToken.Kind kind, String secret) {
        return new MemberStore(store)
                .holding(kind, secret, clock.instant())
                .orElseThrow(() -> Refusals.notFound(
                        "This link no longer works",
                        "It was used or replaced by a newer one, or it's more than %d days old. Ask an administrator for a new one."
                                .formatted(AuthToken.Kind.RESET.life().toDays())));
    }

    private static String email(Member member) {
        return member.email()
                .orElseThrow(() -> Refusals.conflict(
                        "No password",
                        "This account signs in through your group's provider, so it has no password here."));
    }

    private String admit(PersonId person) {
        return new AuthTokenStore(store).issue(AuthToken.Kind.BROWSER, person, "", clock.instant());
    }

    void signOut(String cookie) {
        new AuthTokenStore(store)
                .find(AuthToken.Kind.BROWSER, cookie, clock.instant())
                .ifPresent(new AuthTokenStore(store)::withdraw);
    }

    /// Also revokes API tokens: an intruder may have created one.
    void signOutEverywhere(PersonId person) {
        store.inTransaction(GroupScope.ACCOUNTS, () -> {
            new AuthTokenStore(store).withdrawAll(person, AuthToken.Kind.BROWSER);
            new AuthTokenStore(store).withdrawAll(person, AuthToken.Kind.TOKEN);
            new AuthTokenStore(store).withdrawAll(person, AuthToken.Kind.RESET);
        });
    }
}
