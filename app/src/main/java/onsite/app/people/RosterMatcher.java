package onsite.app.people;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.store.Member;

/// Finds the accounts of people on a roster: by email, or by name if only one side has an email.
final class RosterMatcher {
    private final List<Member> members;
    private final Map<String, List<Member>> byName;

    RosterMatcher(List<Member> members) {
        this.members = members;
        this.byName = members.stream().collect(Collectors.groupingBy(member -> DisplayNames.key(member.name())));
    }

    /// Empty if nobody fits, or several do.
    Optional<Member> find(Invitee person) {
        List<Member> named =
                person.name().isEmpty() ? List.of() : byName.getOrDefault(DisplayNames.key(person.name()), List.of());
        return members.stream()
                .filter(member -> member.email().equals(Optional.of(person.email())))
                .findFirst()
                .or(() -> named.stream()
                        .filter(member -> named.size() == 1
                                && (person.email().isEmpty() || member.email().isEmpty()))
                        .findFirst());
    }
}
