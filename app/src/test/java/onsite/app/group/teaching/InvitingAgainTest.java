package onsite.app.group.teaching;

import static onsite.app.Patterns.find;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import onsite.app.ApiClient;
import onsite.app.group.people.AuthTokenStore;
import onsite.app.group.people.Classroom;
import onsite.app.group.people.ClassroomStore;
import onsite.app.platform.web.Role;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What happens to invitations over a term: links get lost, rosters overlap, and teachers leave.
@Tag("slow")
class InvitingAgainTest extends TeachingFixture {
    private static final String PEOPLE = "/people/invitations";
    private static final Map<String, String> ANA = Map.of("names", "Ana Lee <ana@x.example>");

    private final AuthTokenStore tickets = new AuthTokenStore(store);

    @BeforeEach
    void withdrawEverything() {
        tickets.invitations(NOW).forEach(tickets::withdraw);
    }

    @Test
    void aToLineInvitesEveryoneOnceAndAnUnclearOneStaysInTheForm() throws Exception {
        var refused = teacher.form(PEOPLE, Map.of("names", "Cy\nAna,a@x.example,mom@x.example"));
        assertThat(refused.statusCode()).isEqualTo(422);
        assertThat(text(refused)).contains("Line 2", "Cy Ana,a@x.example,mom@x.example");

        teacher.form(PEOPLE, Map.of("names", "Ana <a@x.example>, Ben <b@x.example>, Ana <A@x.example>"));

        assertThat(tickets.invitations(NOW))
                .extracting(invitation -> invitation.note())
                .containsExactly("Ben <b@x.example>", "Ana <a@x.example>");
    }

    @Test
    void aNewLinkKeepsTheClassAndEndsTheOldOneOnBothPages() throws Exception {
        String monday = classNamed("Monday");
        String link = link(teacher.form(monday + "/roster", ANA));
        ApiClient colleague = group.signedIn("Tom", Role.TEACHER);
        for (String path : List.of(monday + "/roster", PEOPLE)) {
            var page = colleague.form(path, Map.of("names", "lee, ana"));
            assertThat(text(page)).contains("1 person was already invited").doesNotContain("/join/");
            assertThat(works(link)).isTrue();

            String old = link;
            link = link(pressNewLink(colleague, page));

            assertThat(works(old)).isFalse();
            assertThat(tickets.invitations(NOW)).hasSize(1);
        }
        assertThat(join(link)).containsExactly("Monday");
        for (String path : List.of(monday + "/roster", PEOPLE)) {
            assertThat(text(teacher.form(path, Map.of("names", "ANA@x.example\nTom"))))
                    .contains("Already joined: Ana Lee and Tom.")
                    .doesNotContain("/join/");
        }
    }

    @Test
    void oneLinkJoinsEveryClassThatStillWantsItsHolder() throws Exception {
        List<String> classes = List.of(classNamed("A"), classNamed("B"), classNamed("C"), classNamed("D"));
        String first = link(teacher.form(classes.getFirst() + "/roster", ANA));
        for (String path : classes) {
            assertThat(text(teacher.form(path + "/roster", ANA))).doesNotContain("/join/");
        }
        assertThat(text(group.nobody().get(first))).contains("to the classes A, B, C and D.");

        teacher.form(classes.get(0) + "/delete", Map.of("confirmation", "A"));
        teacher.form(classes.get(1) + "/withdraw", Map.of("invitation", "all"));
        assertThat(works(first)).isTrue();
        String link = link(pressNewLink(teacher, teacher.get(classes.get(3))));

        assertThat(works(first)).isFalse();
        assertThat(join(link)).containsExactly("C", "D");
        assertThat(tickets.invitations(NOW)).isEmpty();
    }

    @Test
    void aTeacherGetsNoLinkForAHigherRoleAndAnOldLinkNeverGainsOne() throws Exception {
        ApiClient administrator = group.signedIn("Ada", Role.ADMINISTRATOR);
        String link = link(administrator.form(PEOPLE, Map.of("names", "Ana Lee", "role", "administrator")));
        var number = Map.of(
                "invitation", String.valueOf(tickets.invitations(NOW).getFirst().n()));
        String monday = classNamed("Monday");

        for (String path : List.of(monday + "/roster", PEOPLE)) {
            assertThat(text(teacher.form(path, ANA)))
                    .contains("already invited")
                    .doesNotContain("/join/", "New link");
        }
        for (String path : List.of(monday, PEOPLE)) {
            assertThat(teacher.form(path + "/renew", number).statusCode()).isEqualTo(404);
        }
        teacher.form(monday + "/withdraw", Map.of("invitation", "all"));
        assertThat(works(link)).isTrue();
        assertThat(text(group.nobody().get(link(administrator.form(PEOPLE + "/renew", number)))))
                .contains("to be an administrator");

        String bens = link(teacher.form(PEOPLE, Map.of("names", "Ben")));
        assertThat(text(administrator.form(PEOPLE, Map.of("names", "Ben", "role", "teacher"))))
                .contains("keeps its role")
                .doesNotContain("/join/");
        assertThat(text(group.nobody().get(bens))).contains("to practice");
    }

    @Test
    void aNameThatFitsTwoInvitationsAddsNeitherToTheClass() throws Exception {
        teacher.form(PEOPLE, Map.of("names", "Sam <one@x.example>, Sam <two@x.example>"));

        assertThat(text(teacher.form(classNamed("Monday") + "/roster", Map.of("names", "Sam"))))
                .contains("Several invitations fit Sam");

        assertThat(tickets.invitations(NOW))
                .hasSize(2)
                .allMatch(invitation -> invitation.classrooms().isEmpty());
    }

    @Test
    void invitationsForMembersOutliveTheirSender() throws Exception {
        ApiClient administrator = group.signedIn("Ada", Role.ADMINISTRATOR);
        String monday = classNamed("Monday");
        for (String change : List.of("role", "remove", "leave")) {
            ApiClient sender = group.signedIn(change, Role.ADMINISTRATOR);
            String student = link(sender.form(monday + "/roster", Map.of("names", "Student " + change)));
            String member = link(sender.form(PEOPLE, Map.of("names", "Member " + change)));
            String higher = link(sender.form(PEOPLE, Map.of("names", "Teacher " + change, "role", "teacher")));
            var fields = Map.of("role", "member", "confirmation", change);
            String page = "/people/" + group.member(change, Role.ADMINISTRATOR).id();

            var changed = change.equals("leave")
                    ? sender.form("/account/delete", fields)
                    : administrator.form(page + "/" + change, fields);

            assertThat(changed.statusCode()).isEqualTo(303);
            assertThat(group.nobody().get(student).body()).contains("the class Monday", "value=\"Student " + change);
            assertThat(List.of(works(member), works(higher))).as(change).containsExactly(true, false);
        }
    }

    private static String classNamed(String name) {
        return "/teaching/classes/" + new ClassroomStore(store).add(name);
    }

    private static String link(HttpResponse<String> page) {
        return find("/join/\\w+", page.body());
    }

    private static boolean works(String link) throws Exception {
        return group.nobody().get(link).statusCode() == 200;
    }

    private static HttpResponse<String> pressNewLink(ApiClient client, HttpResponse<String> page) throws Exception {
        var button = Jsoup.parse(page.body()).expectFirst("button:contains(New link)");
        return client.form(button.attr("formaction"), Map.of(button.attr("name"), button.attr("value")));
    }

    /// @return the names of the new member's classes
    private static List<String> join(String link) throws Exception {
        var form = Map.of("name", "Ana Lee", "email", "ana@x.example", "password", "correct horse battery staple");
        assertThat(group.nobody().form(link, form).statusCode()).isEqualTo(303);
        return new ClassroomStore(store)
                .all().stream()
                        .filter(classroom -> classroom.members().contains(person("Ana Lee")))
                        .map(Classroom::name)
                        .toList();
    }
}
