package onsite.app.group.people;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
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
                "\ufeffNoa\tLee\tnoa@x.example"
            })
    void everyLayoutGivesTheSamePerson(String roster) {
        assertThat(read(roster)).containsExactly("Noa Lee <noa@x.example>");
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
