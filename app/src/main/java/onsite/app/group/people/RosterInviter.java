package onsite.app.group.people;

import io.javalin.http.Context;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.store.GroupScope;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.Member;
import onsite.app.platform.web.RequestIdentity;
import onsite.app.platform.web.Role;
import onsite.exercise.text.HumanFormat;

/// Handles one request to invite people, so that nobody gets two invitations, or one after joining.
final class RosterInviter {
    private final AppContext app;
    private final Context context;
    private final Member sender;
    private final AuthTokenStore tickets;
    private final InvitationService invitations;

    private final Set<String> enrolled = new LinkedHashSet<>();
    private final Set<String> joined = new LinkedHashSet<>();
    private final Set<String> namesakes = new LinkedHashSet<>();
    private final Set<String> ambiguous = new LinkedHashSet<>();
    private final Set<AuthToken> invited = new LinkedHashSet<>();

    RosterInviter(AppContext app, Context context) {
        this.app = app;
        this.context = context;
        this.sender = RequestIdentity.of(context).signedIn();
        this.tickets = new AuthTokenStore(app.store());
        this.invitations = new InvitationService(app.store(), app.clock());
    }

    /// Invites those who have neither an account nor an invitation. A class also enrolls the members, and is added to
    /// the earlier invitations. Call this inside a transaction.
    RosterResult invite(List<Invitee> people, Role role, Optional<Classroom> classroom) {
        var accounts = new RosterMatcher<>(
                new MemberStore(app.store()).all(),
                member -> new Invitee(member.name(), member.email().orElse("")),
                people);
        var pending =
                new RosterMatcher<>(tickets.invitations(app.clock().instant()), InvitationService::invitee, people);
        boolean isNamed = people.size() > 1 || classroom.isPresent();
        boolean hasEmails = people.stream().anyMatch(person -> !person.email().isEmpty());
        List<String> links = new ArrayList<>();
        for (Invitee person : people) {
            List<Member> members = accounts.find(person);
            List<AuthToken> earlier = pending.find(person);
            if (members.size() == 1) {
                addMember(members.getFirst(), person, earlier, classroom);
            } else if (!earlier.isEmpty()) {
                invited.addAll(earlier);
                classroom.ifPresent(it -> addClass(person, earlier, it));
            } else {
                accounts.namesakes(person).forEach(member -> namesakes.add(member.name()));
                String path = classroom
                        .map(it -> invitations.send(sender, it, person.note()))
                        .orElseGet(() -> invitations.send(Optional.of(sender), role, person.note()));
                // Tabs, so that the lines can be pasted into a spreadsheet for a mail merge.
                String who = person.name() + "\t" + (hasEmails ? person.email() + "\t" : "");
                links.add((isNamed ? who : "") + RequestIdentity.link(context, path));
            }
        }
        return new RosterResult(
                links,
                summary(role, classroom.isPresent()),
                AuthTokenListItem.ofInvitations(List.copyOf(invited), sender, app));
    }

    private void addMember(Member member, Invitee person, List<AuthToken> earlier, Optional<Classroom> classroom) {
        if (classroom.isPresent()
                && member.role() == Role.MEMBER
                && !classroom.get().has(member)) {
            new ClassroomStore(app.store()).enroll(classroom.get().n(), member.person(), app.now());
            enrolled.add(member.name());
        } else {
            joined.add(member.name());
        }
        classroom.ifPresent(it -> earlier.stream()
                .filter(invitation -> invitation.note().equals(person.note()))
                .forEach(invitation -> tickets.removeClass(invitation, it)));
    }

    /// Only students are in classes. That also keeps invitations to higher roles off a class's page.
    private void addClass(Invitee person, List<AuthToken> earlier, Classroom classroom) {
        if (earlier.stream().map(AuthToken::note).distinct().count() > 1) {
            ambiguous.add(person.note());
        } else if (earlier.getFirst().role() == Role.MEMBER) {
            tickets.addClass(earlier.getFirst(), classroom);
        }
    }

    private String summary(Role role, boolean toClass) {
        List<String> sentences = new ArrayList<>();
        mention(sentences, "Added from the group: %s.", enrolled);
        mention(sentences, "Already joined: %s.", joined);
        mention(sentences, "Several invitations fit %s, so add an email to say who you mean.", ambiguous);
        mention(
                sentences,
                "The group already has %s, but Onsite can't tell if that's who you mean. If so, withdraw the new"
                        + (toClass ? " invitation, and use “Add people from the group”." : " invitation."),
                namesakes);
        if (invited.stream().anyMatch(invitation -> invitation.role() != role)) {
            sentences.add("An earlier invitation keeps its role. To change that, an administrator can withdraw it.");
        }
        return String.join(" ", sentences);
    }

    private static void mention(List<String> sentences, String sentence, Set<String> names) {
        if (!names.isEmpty()) {
            sentences.add(sentence.formatted(HumanFormat.list(List.copyOf(names))));
        }
    }

    /// Replaces the link of the invitation in the field `invitation`.
    RosterResult renew() {
        return app.store().callInTransaction(GroupScope.ACCOUNTS, () -> {
            AuthToken invitation = AuthTokenListItem.numbered(
                    FormParams.field(context, "invitation"),
                    tickets.invitations(app.clock().instant()).stream()
                            .filter(each -> InvitationService.mayRenew(sender, each))
                            .toList());
            return new RosterResult(
                    List.of(RequestIdentity.link(context, invitations.renew(sender, invitation))),
                    "This is a new link for " + invitation.note() + ". The old one no longer works.",
                    List.of());
        });
    }
}
