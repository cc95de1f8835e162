package onsite.app.group.people;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Finds the accounts or the invitations of people on a roster: by email, or by name unless both sides have an email.
final class RosterMatcher<T> {
    private final Function<T, Invitee> describe;
    private final Map<String, List<T>> byEmail;
    private final Map<String, List<T>> byName;
    private final Map<String, Long> rowsByName;

    RosterMatcher(List<T> known, Function<T, Invitee> describe, List<Invitee> roster) {
        this.describe = describe;
        this.byEmail = known.stream().collect(Collectors.groupingBy(describe.andThen(Invitee::email)));
        this.byName = known.stream().collect(Collectors.groupingBy(describe.andThen(Invitee::key)));
        this.rowsByName = roster.stream().collect(Collectors.groupingBy(Invitee::key, Collectors.counting()));
    }

    /// Everything that may be this person's. A name only counts if no other row has it.
    List<T> find(Invitee person) {
        if (!person.email().isEmpty() && byEmail.containsKey(person.email())) {
            return byEmail.getOrDefault(person.email(), List.of());
        }
        if (rowsByName.getOrDefault(person.key(), 0L) != 1) {
            return List.of();
        }
        return namesakes(person).stream()
                .filter(each ->
                        person.email().isEmpty() || describe.apply(each).email().isEmpty())
                .toList();
    }

    List<T> namesakes(Invitee person) {
        return person.key().isEmpty() ? List.of() : byName.getOrDefault(person.key(), List.of());
    }
}
