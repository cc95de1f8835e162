package onsite.app.group.people;

import java.util.Set;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.web.Member;

/// A class: some of a group's members, who get assignments of their own. Every teacher can teach every class.
///
/// @param n its database id
public record Classroom(long n, String name, Set<PersonId> members) {
    public Classroom {
        members = Set.copyOf(members);
    }

    public boolean has(Member member) {
        return members.contains(member.person());
    }
}
