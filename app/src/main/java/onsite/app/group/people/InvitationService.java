package onsite.app.group.people;

import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import onsite.app.platform.store.GroupScope;
import onsite.app.platform.store.Store;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.Member;
import onsite.app.platform.web.Role;

/// Issues and accepts invitations, the only way to an account. Each is single-use; viewing it doesn't consume it.
public record InvitationService(Store store, Clock clock) {
    public static final int AT_ONCE_MAX = 500;
    static final String PATH = "/join/";
    private static final String FIRST = "The first administrator";
    private static final String COMMAND_LINE = "From the command line";

    /// The path of a new administrator invitation; empty once the group has an administrator.
    public Optional<String> first() {
        return new MemberStore(store).all().stream().anyMatch(each -> each.role() == Role.ADMINISTRATOR)
                ? Optional.empty()
                : Optional.of(send(Optional.empty(), Role.ADMINISTRATOR, FIRST));
    }

    /// The path of a new invitation that no member sent.
    public String fromCommandLine(Role role) {
        return send(Optional.empty(), role, COMMAND_LINE);
    }

    /// @param sender empty for the command line
    /// @return the path of the invitation
    String send(Optional<Member> sender, Role role, String note) {
        return PATH + new AuthTokenStore(store).invite(sender.map(Member::person), role, note, clock.instant());
    }

    /// @return the path of the invitation
    String send(Member sender, Classroom classroom, String note) {
        return PATH + new AuthTokenStore(store).invite(sender.person(), classroom, note, clock.instant());
    }

    /// The pending invitations to a class, whoever sent them.
    List<AuthToken> to(Classroom classroom) {
        return new AuthTokenStore(store)
                .invitations(clock.instant()).stream()
                        .filter(invitation -> invitation.classrooms().contains(classroom.n()))
                        .toList();
    }

    /// The pending invitations that a member may see and revoke: a teacher's own, or all for an administrator.
    List<AuthToken> managedBy(Member member) {
        return member.role() == Role.ADMINISTRATOR
                ? new AuthTokenStore(store).invitations(clock.instant())
                : new AuthTokenStore(store).of(member.person(), AuthToken.Kind.INVITATION, clock.instant());
    }

    /// Who an invitation is for. Has no name and no email if it came from the command line.
    static Invitee invitee(AuthToken invitation) {
        boolean isUnnamed =
                invitation.person().isEmpty() && List.of(FIRST, COMMAND_LINE).contains(invitation.note());
        return Invitee.of(isUnnamed ? "" : invitation.note());
    }

    /// Whether a member may get a new link for an invitation: only for a role that they could invite somebody to.
    static boolean mayRenew(Member member, AuthToken invitation) {
        return (invitation.role() == Role.MEMBER || member.role() == Role.ADMINISTRATOR)
                && !invitee(invitation).note().isEmpty();
    }

    /// Ends an invitation's link, and keeps its role and its classes.
    ///
    /// @return the path of the new link
    String renew(Member sender, AuthToken invitation) {
        return PATH + new AuthTokenStore(store).renew(invitation, sender.person(), clock.instant());
    }

    /// Why a name can't be used yet; empty unless somebody else was invited under it.
    ///
    /// @param own the invitation of the person who wants the name
    Optional<String> objection(String name, Optional<AuthToken> own) {
        String key = new Invitee(name, "").key();
        Predicate<AuthToken> named = invitation -> invitee(invitation).key().equals(key);
        boolean reserved = own.filter(named).isEmpty()
                && new AuthTokenStore(store)
                        .invitations(clock.instant()).stream().anyMatch(named);
        return reserved
                ? Optional.of("Somebody was invited under this name. If that's you, use that invitation's link.")
                : Optional.empty();
    }

    Optional<AuthToken> find(String secret) {
        return new AuthTokenStore(store).find(AuthToken.Kind.INVITATION, secret, clock.instant());
    }

    /// @throws RefusalException if it's malformed, used, revoked or expired
    AuthToken open(String secret) {
        return find(AccountFormParser.whole(secret))
                .orElseThrow(() -> Refusals.notFound(
                        "This invitation no longer works",
                        "It was used or withdrawn, or it's more than %d days old. If you've joined already, sign in. Otherwise, ask for a new one."
                                .formatted(AuthToken.Kind.INVITATION.life().toDays())));
    }

    /// Consumes the invitation. Call this inside a transaction that also stores the member's credentials.
    Member accept(String secret, String name) {
        AuthToken invitation = open(secret);
        new AuthTokenStore(store).withdraw(invitation);
        if (invitation.role() == Role.ADMINISTRATOR) {
            // Revoke the other bootstrap invitations: every start logged one, and logs are kept for a long time.
            new AuthTokenStore(store)
                    .invitations(clock.instant()).stream()
                            .filter(other ->
                                    other.person().isEmpty() && other.note().equals(FIRST))
                            .forEach(new AuthTokenStore(store)::withdraw);
        }
        Member member = new MemberStore(store).add(name, invitation.role(), clock.instant());
        enroll(invitation, member);
        return member;
    }

    /// Consumes an invitation to a class for a student who has an account already. Leaves any other invitation unused.
    void enroll(String secret, Member member) {
        store.inTransaction(
                GroupScope.ACCOUNTS,
                () -> find(secret)
                        .filter(invitation -> enrolls(invitation, member))
                        .ifPresent(invitation -> {
                            new AuthTokenStore(store).withdraw(invitation);
                            enroll(invitation, member);
                        }));
    }

    private void enroll(AuthToken invitation, Member member) {
        invitation.classrooms().forEach(n -> new ClassroomStore(store).enroll(n, member.person(), clock.instant()));
    }

    /// A teacher who tries a student's link doesn't use it up.
    static boolean enrolls(AuthToken invitation, Member member) {
        return !invitation.classrooms().isEmpty() && member.role() == Role.MEMBER;
    }
}
