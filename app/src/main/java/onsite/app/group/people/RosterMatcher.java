package onsite.app.group.people;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.platform.web.Member;

/// Finds the accounts of people on a roster: by email, or by name unless both sides have an email.
final class RosterMatcher {
    private final List<Member> members;
    private final Map<String, List<Member>> byName;
    private final Map<String, Long> rowsByName;

    RosterMatcher(List<Member> members, List<Invitee> roster) {
        this.members = members;
        this.byName = members.stream().collect(Collectors.groupingBy(member -> DisplayNames.key(member.name())));
        this.rowsByName = roster.stream()
                .collect(Collectors.groupingBy(row -> DisplayNames.key(row.name()), Collectors.counting()));
    }

    Optional<Member> find(Invitee person) {
        return members.stream()
                .filter(member -> member.email().equals(Optional.of(person.email())))
                .findFirst()
                .or(() -> named(DisplayNames.key(person.name()))
                        .filter(member ->
                                person.email().isEmpty() || member.email().isEmpty()));
    }

    /// Empty unless exactly one account and one row have this name.
    private Optional<Member> named(String key) {
        List<Member> named = byName.getOrDefault(key, List.of());
        return !key.isEmpty() && named.size() == 1 && rowsByName.getOrDefault(key, 0L) == 1
                ? Optional.of(named.getFirst())
                : Optional.empty();
    }
}
