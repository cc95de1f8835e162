package onsite.app.group.teaching;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import onsite.app.ApiClient;
import onsite.app.group.people.ClassroomStore;
import onsite.app.group.people.MemberStore;
import onsite.exercise.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Classes, their rosters and their invitations.
@Tag("slow")
class ClassroomTest extends TeachingFixture {
    @Test
    void itsPagePointsToTheWholeGroupsAssignments() throws Exception {
        sharing("Ada");
        String page = "/teaching?class=" + classOf("Monday", "Ada");
        assertThat(text(teacher.get(page))).doesNotContain("also gets");

        teacher.form("/teaching/list", Map.of("due", DUE, "exercise", "problem:trie"));

        assertThat(text(teacher.get(page))).contains("This class also gets 1 assignment for the whole group");
        assertThat(text(teacher.get("/teaching"))).doesNotContain("also gets");
    }

    @Test
    void onlyItsClassGetsAnAssignment() throws Exception {
        ApiClient ada = sharing("Ada");
        ApiClient ben = sharing("Ben");
        String monday = classOf("Monday", "Ada");
        String friday = classOf("Friday", "Ben");
        assertThat(teacher.form("/teaching/classes", Map.of("name", "monday")).statusCode())
                .isEqualTo(422);
        for (String n : List.of(monday, friday)) {
            var fields = Map.of("due", DUE, "exercise", "problem:trie", "class", n);
            assertThat(location(teacher.form("/teaching/list", fields))).isEqualTo("/teaching?class=" + n);
        }
        teacher.form("/teaching/plan", Map.of("due", DUE, "level", "senior", "hours", "2", "class", monday));
        long plan = assignments.dueSince(TODAY).getLast().n();
        fail("Ada", "trie", 3);
        fail("Ben", "trie", 3);

        assertThat(text(ada.get("/assignments")))
                .contains("for Monday", "Study plan")
                .doesNotContain("for Friday");
        assertThat(ben.form("/assignments/" + plan + "/plan", Map.of()).statusCode())
                .isEqualTo(404);
        assertThat(text(teacher.get("/teaching?class=" + friday)))
                .contains("Wrong Answer: Ben")
                .doesNotContain("Ada", "Study plan");
        assertThat(text(teacher.get("/teaching")))
                .contains("for Monday", "for Friday")
                .doesNotContain("Ada and Ben");
        assertThat(text(teacher.get("/teaching/" + plan + "/finished")))
                .contains("Ada")
                .doesNotContain("Ben");

        teacher.form("/teaching/classes/" + friday + "/unenroll", Map.of("person", id("Ben")));
        assertThat(upNext(ben)).doesNotContain("Exercises, due");
        assertThat(upNext(ada)).contains("Exercises, due");
        teacher.form("/teaching/classes/" + monday + "/delete", Map.of("confirmation", "Monday"));
        assertThat(text(ada.get("/assignments"))).contains("Nothing is assigned");
        assertThat(refused("list", Map.of("due", DUE, "exercise", "problem:trie", "class", monday)))
                .contains("This class doesn't exist");
    }

    @Test
    void aRosterEnrollsMembersAndInvitesTheOthersOnce() throws Exception {
        new MemberStore(store).setPassword(person("Ada"), "ada@x.example", "");
        new MemberStore(store).setPassword(person("Cy Wu"), "private@x.example", "");
        ApiClient cy = group.signedIn("Cy Wu");
        person("Ben Díaz");
        String n = classOf("Roster");
        String path = "/teaching/classes/" + n + "/roster";
        var roster = Map.of("names", """
                Email;Last name;First name
                ada@x.example;Byron;Ada
                ben@x.example;Diaz;Ben
                cy@x.example;Wu;Cy
                dee@x.example;Ray;Dee""");
        HttpResponse<String> page = teacher.form(path, roster);
        assertThat(text(page)).contains("Added from the group: Ada and Ben Díaz.");
        List<String> links = Pattern.compile("/join/\\w+")
                .matcher(page.body())
                .results()
                .map(MatchResult::group)
                .toList();
        assertThat(links).hasSize(2);
        assertThat(text(teacher.form(path, roster)))
                .contains("2 people were already invited")
                .doesNotContain("/join/");

        teacher.form(links.getFirst(), Map.of("enroll", "yes"));
        assertThat(text(cy.get(links.getFirst()))).contains("to the class Roster", "Join the class as Cy Wu");
        cy.form(links.getFirst(), Map.of("enroll", "yes"));
        assertThat(group.nobody().get(links.getFirst()).statusCode()).isEqualTo(404);
        group.nobody()
                .form(
                        links.getLast(),
                        Map.of("name", "Dee", "email", "dee@x.example", "password", "correct horse battery staple"));
        assertThat(text(teacher.get("/teaching/classes/" + n)))
                .contains("4 people", "Cy Wu", "Dee")
                .doesNotContain("Invited");
    }

    @Test
    void aClassOfOneDoesntRevealWhatItsMemberHides() throws Exception {
        ApiClient ada = sharing("Ada");
        String n = classOf("Alone", "Ada");
        teacher.form("/teaching/list", Map.of("due", DUE, "exercise", "problem:trie", "class", n));
        String before = text(teacher.get("/teaching?class=" + n));
        assertThat(before).contains("1 person shares only where they're stuck.");

        submit("Ada", "trie", Verdict.ACCEPTED);
        assertThat(text(teacher.get("/teaching?class=" + n))).isEqualTo(before);

        ada.form("/assignments/completion", Map.of("share", "yes"));
        assertThat(text(teacher.get("/teaching?class=" + n))).contains("1 done").doesNotContain("shares only");
    }

    @Test
    void aBarIsOnlyFullWhenTheWholeClassIsDone() throws Exception {
        sharing("Ada").form("/assignments/completion", Map.of("share", "yes"));
        sharing("Ben");
        group.signedIn("Cy");
        String n = classOf("Three", "Ada", "Ben", "Cy");
        teacher.form("/teaching/list", Map.of("due", DUE, "exercise", "problem:trie", "class", n));
        submit("Ada", "trie", Verdict.ACCEPTED);

        var page = teacher.get("/teaching?class=" + n);
        assertThat(page.body()).contains("viewBox=\"0 0 3 1\"", "class=\"solved\" width=\"1\"");
        assertThat(text(page)).contains("2 of 3 members let you see where they're stuck.");
    }

    @Test
    void anInvitationReservesItsNameUntilItsNoLongerNeeded() throws Exception {
        String path = "/teaching/classes/" + classOf("Reserved");
        var roster = Map.of("names", "Jonas Müller\nSam Ito\nUma Rao");
        List<String> links = Pattern.compile("/join/\\w+")
                .matcher(teacher.form(path + "/roster", roster).body())
                .results()
                .map(MatchResult::group)
                .toList();
        var form = Map.of("name", "jonas muller", "email", "j@x.example", "password", "correct horse battery staple");

        assertThat(text(group.nobody().form(links.get(1), form))).contains("Somebody was invited under this name");
        assertThat(text(group.signedIn("Ada").form("/account/name", form))).contains("Somebody was invited");
        assertThat(group.nobody().form(links.getFirst(), form).statusCode()).isEqualTo(303);

        person("Uma Rao");
        teacher.form(path + "/roster", roster);
        assertThat(group.nobody().get(links.getLast()).statusCode()).isEqualTo(404);
    }

    @Test
    void namesakesOnARosterEachGetAnInvitation() throws Exception {
        person("Sam Lee");
        var roster = Map.of("names", "Sam Lee, one@x.example\nSam Lee, two@x.example");
        assertThat(text(teacher.form("/teaching/classes/" + classOf("Twins") + "/roster", roster)))
                .containsPattern("one@x.example http.* two@x.example http")
                .doesNotContain("Added from the group");
    }

    @Test
    void aLongClassNameIsRefusedWithTheLimit() throws Exception {
        HttpResponse<String> page = teacher.form("/teaching/classes", Map.of("name", "x".repeat(5_000)));

        assertThat(page.statusCode()).isEqualTo(422);
        assertThat(text(page)).contains("at most 80 characters");
        assertThat(new ClassroomStore(store).all()).isEmpty();
    }

    /// @return its number
    private static String classOf(String name, String... members) throws Exception {
        String path = location(teacher.form("/teaching/classes", Map.of("name", name)));
        for (String member : members) {
            teacher.form(path + "/enroll", Map.of("person", id(member)));
        }
        return path.substring("/teaching/classes/".length());
    }

    private static String id(String name) {
        return new MemberStore(store).find(person(name)).orElseThrow().id();
    }
}
