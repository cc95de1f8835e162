package onsite.app.group.teaching;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.group.sharing.Inbox;

/// A member's assignments, with everything that teachers see of them if they consent.
///
/// @param consent empty if they haven't answered
/// @param sharesCompletion whether teachers see by name what they've finished
/// @param sharesCode whether teachers can read their code for assigned exercises
/// @param comments their work that's shared or has comments; on Today, only what's unread
/// @param teachers their names
public record MemberAssignmentsView(
        List<Card> assignments,
        Optional<Boolean> consent,
        boolean sharesCompletion,
        boolean sharesCode,
        List<Inbox.Item> comments,
        String teachers) {
    public MemberAssignmentsView {
        assignments = List.copyOf(assignments);
        comments = List.copyOf(comments);
    }

    /// @param progress such as `3 of 12 done`
    /// @param action empty if there's nothing left to do
    /// @param shared the status that teachers see for a plan or a loop; may be empty
    /// @param completion their row in the teachers' list of who has finished
    public record Card(
            long n,
            String title,
            String about,
            String due,
            String progress,
            Optional<Action> action,
            String shared,
            Completion completion,
            List<Row> rows) {
        public Card {
            rows = List.copyOf(rows);
        }
    }

    /// @param fields of a form to send; empty for a link
    public record Action(String label, String address, Map<String, String> fields) {
        public Action {
            fields = Map.copyOf(fields);
        }
    }

    /// @param state such as `Stuck: Wrong Answer on “example 1”`
    /// @param stuckOn the id of the run that they're stuck on; may be empty
    public record Row(String name, String address, boolean done, String state, String stuckOn) {}

    /// The confirmation before an assigned plan replaces a member's own.
    ///
    /// @param seen the version of their plan that they're looking at
    public record Replacing(long n, String own, String assigned, String seen) {}

    /// The assignments with work remaining.
    public List<Card> open() {
        return assignments.stream().filter(card -> card.action().isPresent()).toList();
    }

    public List<Row> stuck() {
        return assignments.stream()
                .flatMap(card -> card.rows().stream())
                .filter(row -> !row.stuckOn().isEmpty())
                .distinct()
                .toList();
    }

    public boolean shares() {
        return consent.orElse(false);
    }
}
