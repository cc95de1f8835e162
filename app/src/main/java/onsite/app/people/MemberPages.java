package onsite.app.people;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.desk.House;
import onsite.app.store.Member;
import onsite.app.store.Person;
import onsite.app.store.Role;
import onsite.app.web.Access;
import onsite.app.web.Chrome;
import onsite.app.web.Form;
import onsite.app.web.Forms;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;
import onsite.app.web.Visitor;

/// Routes for teachers to invite people, and for administrators to manage accounts.
public final class MemberPages implements Routes {
    static final String PATH = "/people";
    private static final String ONE = PATH + "/{n}";

    private final House house;
    private final Credentials credentials;
    private final Invitations invitations;
    private final Roster roster;

    /// @param links newly created invitations, each after its name if there are several; shown only once
    public record Everybody(List<Member> members, List<TicketRow> invitations, List<String> links) {}

    /// @param link to reset the password, if one was just made
    public record One(Member member, Form form, String link) {}

    MemberPages(House house, Credentials credentials) {
        this.house = house;
        this.credentials = credentials;
        this.invitations = new Invitations(house.store(), house.clock());
        this.roster = new Roster(house.store());
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, context -> list(context, List.of()), Access.TEACHER);
        routes.post(PATH + "/invitations", this::invite, Access.TEACHER);
        routes.post(PATH + "/invitations/{n}/withdraw", this::withdraw, Access.TEACHER);
        routes.get(ONE, context -> show(context, ""), Access.ADMINISTRATOR);
        routes.post(ONE + "/role", this::setRole, Access.ADMINISTRATOR);
        routes.post(ONE + "/email", this::changeEmail, Access.ADMINISTRATOR);
        routes.post(ONE + "/reset", this::offerReset, Access.ADMINISTRATOR);
        routes.post(ONE + "/remove", this::remove, Access.ADMINISTRATOR);
    }

    private void list(Context context, List<String> links) {
        var view = new Everybody(
                house.store().members().all(),
                TicketRow.of(invitations.managedBy(Visitor.of(context).signedIn()), house),
                links);
        house.show(context, "people/people", "People", Chrome.Section.SETUP, view);
        context.header("Cache-Control", "no-store");
    }

    private void invite(Context context) {
        Member sender = Visitor.of(context).signedIn();
        Role role = Forms.field(context, "role").isEmpty() ? Role.MEMBER : role(context);
        if (role != Role.MEMBER && sender.role() != Role.ADMINISTRATOR) {
            throw new Refusal(
                    403, "For administrators", "Only an administrator can invite teachers and administrators.");
        }
        List<String> names = Forms.field(context, "names")
                .lines()
                .map(line -> Fields.line(line, Fields.NAME_MAX))
                .filter(name -> !name.isEmpty())
                .toList();
        if (names.isEmpty() || names.size() > Invitations.AT_ONCE_MAX) {
            throw new Refusal(
                    422, "Nobody was invited", "Enter 1 to " + Invitations.AT_ONCE_MAX + " names, one per line.");
        }
        list(
                context,
                house.store()
                        .atOnce(() -> names.stream()
                                .map(name -> (names.size() == 1 ? "" : name + "\t")
                                        + Visitor.link(context, invitations.send(Optional.of(sender), role, name)))
                                .toList()));
    }

    private void withdraw(Context context) {
        Member member = Visitor.of(context).signedIn();
        house.store().tickets().withdraw(TicketRow.named(context, invitations.managedBy(member)));
        context.redirect(PATH, HttpStatus.SEE_OTHER);
    }

    private static Role role(Context context) {
        return Role.of(Forms.field(context, "role"))
                .orElseThrow(() -> new Refusal(422, "No such role", "Choose member, teacher or administrator."));
    }

    private Member member(Context context) {
        return Optional.of(context.pathParam("n"))
                .filter(n -> n.matches("\\d{1,18}"))
                .flatMap(n -> house.store().members().find(new Person(Long.parseLong(n))))
                .orElseThrow(() -> new Refusal(404, "No such member", "Nobody here has this number."));
    }

    private void show(Context context, String link) {
        show(context, new Form(Map.of("email", member(context).email().orElse(""))), link);
    }

    private void show(Context context, Form form, String link) {
        Member member = member(context);
        house.show(context, "people/member", member.name(), Chrome.Section.SETUP, new One(member, form, link));
        context.header("Cache-Control", "no-store");
    }

    private void setRole(Context context) {
        roster.setRole(member(context), role(context));
        back(context);
    }

    private void changeEmail(Context context) {
        Member member = member(context);
        Form form = Fields.form(context);
        var _ = Fields.email(form);
        if (!form.hasComplaints()) {
            credentials.changeEmail(member, form);
        }
        if (form.hasComplaints()) {
            show(context.status(HttpStatus.UNPROCESSABLE_CONTENT), form, "");
        } else {
            context.redirect(PATH + "/" + member.person().n(), HttpStatus.SEE_OTHER);
        }
    }

    private void offerReset(Context context) {
        show(context, Visitor.link(context, SignInPages.RESET + credentials.offerReset(member(context))));
    }

    private void remove(Context context) {
        roster.remove(member(context), Forms.field(context, "confirmation"));
        back(context);
    }

    /// After changing their own account, a member may no longer have access to the list.
    private static void back(Context context) {
        String own = String.valueOf(Visitor.of(context).signedIn().person().n());
        context.redirect(own.equals(context.pathParam("n")) ? AccountPages.PATH : PATH, HttpStatus.SEE_OTHER);
    }
}
