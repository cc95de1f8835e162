package onsite.app.group.people;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.StringJoiner;
import onsite.app.platform.html.Form;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RosterParserTest {
    private static List<String> read(String roster) {
        var form = new Form(Map.of("names", roster));
        List<String> notes = RosterParser.read(form).stream().map(Invitee::note).toList();
        return form.hasComplaints() ? List.of(form.complaint("names")) : notes;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Name,Email\nNoa Lee,noa@x.example",
                "\ufeff\"First name\",Surname,\"ID number\",\"Email address\"\r\nNoa,Lee,7,Noa@x.example\r\n,,,\r\n",
                "Parent email\tE-mail\tLast Name\tFirst Name\nmom@x.example\tnoa@x.example\tLee\tNoa",
                "sep=;\nName;Vorname;E-Mail-Adresse;Note\nLee;Noa;noa@x.example;1,3",
                "Student,ID,SIS Login ID,Section\n    Points Possible,,,\n\"Lee, Noa\",7,noa@x.example,A",
                "Student,ID,SIS Login ID\n\"Lee, Noa\",7,noa@x.example\n\"Student, Test\",8,8f2a9c1b",
                "CS 101, fall\nNom;Prénom;Courriel\nLee;Noa;noa@x.example",
                "name,first_name,email,notes\nNoa Lee,Noa,noa@x.example,\"two\nlines\"\nNoa Lee,Noa,NOA@x.example",
                "\"Noa Lee\",noa@x.example",
                "```csv\r\nName,Email\r\nNoa Lee,noa@x.example\r\n```",
                "Student,ID,SIS Login ID,Quiz (7)\n,,,Manual Posting\n    Points Possible,,,10\n\"Lee, Noa\",7,noa@x.example,9",
                "LastName,FirstName,ID,SIS Login ID\nPoints Possible,,,\nLee,Noa,7,noa@x.example\nStudent,Test,8,8f2a",
                "Last Name,First Name,Email Address,Quiz\nDate,,,May 4\nPoints,,,10\nLee,Noa,noa@x.example,9\nClass average,,,9",
                "\"Last Name\",\"First Name\",\"Username\"\n\"Lee\",\"Noa\",\"noa@x.example\"\n\"Wu_PreviewUser\",\"Cy\",\"cy\"",
                "Name,Email\nNoa Lee,noa@x.example\nName,Email\nNoa Lee,noa@x.example",
                "Name\nNoa Lee <noa@x.example>",
                "S1007\tNoa\tLee\tnoa@x.example\tSection A",
                "Noa,Lee,noa@x.example,noa@x.example",
                "1. Noa Lee (noa@x.example)",
                "To: Noa\n Lee <noa@x.example>,",
                "'Noa Lee' <noa@x.example<mailto:noa@x.example>>",
                "\u202aNoa\u00a0Lee\u202c [mailto:noa@x.example]",
                "“Lee, Noa” <noa@x.example>, \"noa@x.example\" <noa@x.example>",
                "\ufeffNoa\tLee\tnoa@x.example"
            })
    void everyLayoutGivesTheSamePerson(String roster) {
        assertThat(read(roster)).containsExactly("Noa Lee <noa@x.example>");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Ana Lee <a@x.example>, Ben O'Neil <b@x.example>",
                "To: \"Lee, Ana\" <a@x.example>; \"O'Neil, Ben\" <b@x.example>;",
                "Lee, Ana <a@x.example>; O'Neil, Ben <b@x.example>",
                "Lee, Ana <a@x.example>, O'Neil, Ben <b@x.example>",
                "Ana Lee <a@x.example>, Ben\r\nO'Neil <b@x.example>",
                "Ana Lee <a@x.example>, Ben O'Neil <\nb@x.example>",
                "To: Ana Lee <a@x.example>\nCc: Ben O'Neil <b@x.example>",
                "Ana Lee <a@x.example> Ben O'Neil <b@x.example>",
                "Ana Lee (a@x.example), Ben O'Neil (b@x.example).",
                "Ana Lee <a@x.example>\tBen O'Neil <b@x.example>"
            })
    void aToLineGivesEveryRecipient(String roster) {
        assertThat(read(roster)).containsExactly("Ana Lee <a@x.example>", "Ben O'Neil <b@x.example>");
    }

    @Test
    void aRecipientMayLackANameOrAnEmail() {
        assertThat(read("a@x.example b@x.example,o'c@x.example;'d@x.example' <d@x.example>"))
                .containsExactly("a@x.example", "b@x.example", "o'c@x.example", "d@x.example");
        assertThat(read("Ana <a@x.example>; Wu, Cy; Ben")).containsExactly("Ana <a@x.example>", "Cy Wu", "Ben");
        assertThat(read("Ana Lee; Ben")).containsExactly("Ana Lee", "Ben");
        assertThat(read("Ana\nBen <b@x.example>\nana\nCy")).containsExactly("Ana", "Ben <b@x.example>", "Cy");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Ines\nAna,a@x.example,mom@x.example",
                "Ines\nAna <a@x.example>, Ben, Cy <c@x.example>",
                "Ines\nAna, Ben, Cy",
                "Ines\nAna <a.x.example>, Ben <b@x.example>",
                "Ines\nAna a@",
                "Ines\na@x.exampleb@x.example",
                "Ines\n\"Ana <a@x.example>",
                "Ines\nInes <i@x.example>",
                "Ines\n???",
                "Name,Email\nAna,a@x.example b@x.example",
                "Name,Email\nAna,a@"
            })
    void anUnclearLineIsRefusedByItsNumber(String roster) {
        assertThat(read(roster)).singleElement().asString().containsIgnoringCase("line 2 ");
    }

    @Test
    void namesakesWithoutEmailsAreNotMerged() {
        assertThat(read("Name,Username\nSam,s1\nSam,s1")).containsExactly("Sam");
        assertThat(read("Name,Username\nSam,s1\nSam,s2").getFirst()).contains("Line 3 has a second Sam");
    }

    @Test
    void anyToLineGivesItsRecipientsWhereverItWraps() {
        List<String> names = List.of("Ana", "Zoë", "O'Neil", "de la Cruz", "Lee-Wu", "李", "J. R.");
        for (int seed = 0; seed < 500; seed++) {
            var random = new Random(seed);
            List<String> expected = new ArrayList<>();
            var line = new StringJoiner(pick(random, List.of(", ", "; ")), "To: ", "");
            for (int i = random.nextInt(8); i >= 0; i--) {
                String first = pick(random, names);
                String last = pick(random, names);
                String email = "p." + i + "+cs@x.example";
                String name = pick(random, List.of("%s %s", "\"%s %s\"", "\"%2$s, %1$s\"", ""));
                line.add(name.isEmpty() ? email : name.formatted(first, last) + " <" + email + ">");
                expected.add(name.isEmpty() ? email : first + " " + last + " <" + email + ">");
            }
            String roster = wrap(line.toString(), 60 + random.nextInt(40), pick(random, List.of("\n", "\r\n ")));

            assertThat(read(roster)).as("seed %d: %s", seed, roster).isEqualTo(expected);
        }
    }

    @Test
    void anyTextIsRefusedOrLosesNoEmail() {
        List<String> parts =
                List.of("Ana", "Lee", " ", " ", ",", ";", "\n", "\"", "<", ">", "(", ")", "EMAIL", "EMAIL");
        for (int seed = 0; seed < 3_000; seed++) {
            var random = new Random(seed);
            var roster = new StringBuilder();
            List<String> emails = new ArrayList<>();
            for (int i = random.nextInt(12); i >= 0; i--) {
                String part = pick(random, parts);
                if (part.equals("EMAIL")) {
                    emails.add("p" + i + "@x.example");
                    part = pick(random, List.of(" %s ", "<%s>")).formatted(emails.getLast());
                }
                roster.append(part);
            }
            var form = new Form(Map.of("names", roster.toString()));

            List<Invitee> people = RosterParser.read(form);

            if (!form.hasComplaints()) {
                assertThat(people.stream().map(Invitee::email).filter(email -> !email.isEmpty()))
                        .as("seed %d: %s", seed, roster)
                        .containsExactlyElementsOf(emails);
                assertThat(people)
                        .as("seed %d: %s", seed, roster)
                        .allMatch(person -> Invitee.of(person.note()).equals(person));
            }
        }
    }

    private static String pick(Random random, List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static String wrap(String line, int width, String lineBreak) {
        return line.replaceAll("(.{1," + width + "})(?: |$)", "$1" + lineBreak);
    }

    @Test
    void namesStayWhole() {
        assertThat(read("Ines\nLee, Noa\nStudent")).containsExactly("Ines", "Lee, Noa", "Student");
        assertThat(read("Name\n\"Sam King, Jr.\"\nLee, Noa")).containsExactly("Sam King, Jr.", "Noa Lee");
        assertThat(read("Name,Username\nInes,ines7")).containsExactly("Ines");
        var longest = new Invitee("x".repeat(AccountFormParser.NAME_MAX), "x@x.example");
        assertThat(Invitee.of(longest.note())).isEqualTo(longest);
    }

    @Test
    void aBrokenRosterNamesItsLine() {
        assertThat(read("Name,Email\nInes,\n\"Noa,noa@x.example").getFirst()).contains("quote on line 3");
        assertThat(read("ID,Name\n7,").getFirst()).contains("Line 2 has no name");
        assertThat(read("Name,Email").getFirst()).contains("Enter 1 to 500");
    }

    @Test
    void aLongNameIsRefusedWithTheLimit() {
        assertThat(read("Ines\n" + "x".repeat(5_000)).getFirst()).contains("80 characters");
        assertThat(read("Name\n" + "x".repeat(81)).getFirst()).contains("80 characters");
    }
}
