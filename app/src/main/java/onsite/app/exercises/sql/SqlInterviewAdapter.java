package onsite.app.exercises.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import onsite.app.platform.lifecycle.InterviewAdapter;
import onsite.app.platform.roundkinds.EvidenceQuestion;
import onsite.exercise.Judgement;
import onsite.exercise.Verdict;
import onsite.interviewer.Agenda;
import onsite.sql.Exhibit;
import onsite.sql.Schema;
import onsite.sql.SqlExercise;

/// Prepares the interviewer for SQL exercises.
final class SqlInterviewAdapter implements InterviewAdapter<SqlExercise> {
    /// The listings that show a failing case, rather than its result.
    private static final Set<String> STEPS = Set.of("Statements", "What happened");

    @Override
    public Agenda agenda(SqlExercise exercise) {
        return new Agenda(
                "Take a minute to read the task and the example. What would you like to know about the data?",
                "How would you go about it?",
                "Go ahead and write it.",
                "Go ahead and submit it.",
                List.of(
                        "What kind of data would be the hardest on this, and what happens then?",
                        "How does that hold up when the tables get large?"));
    }

    @Override
    public List<String> statements(SqlExercise exercise) {
        return List.of(exercise.statement());
    }

    @Override
    public String background(SqlExercise exercise) {
        return exercise.schema().tables().isEmpty()
                ? ""
                : "```sql\n" + exercise.schema().sql().strip() + "\n```";
    }

    @Override
    public Optional<String> challenge(SqlExercise exercise, int stage, Judgement failed) {
        if (failed.verdict() == Verdict.TIME_LIMIT_EXCEEDED) {
            return Optional.of(aboutWork(exercise, failed));
        }
        String question = switch (exercise.settings().kind()) {
            case QUERY, SPEED -> "What does your query return for this data, and what should it return?";
            case SCHEMA ->
                (exercise.example().database().rows().isEmpty() ? "" : "Start with the example's data. ")
                        + "What happens if I run this against your schema, and what should happen?";
            case RACE -> "Suppose it runs like this. " + aboutRace(failed);
        };
        return EvidenceQuestion.of(question, failingCase(exercise, Exhibit.of(failed)));
    }

    /// Names the call that's too slow, because the others may be fast.
    private static String aboutWork(SqlExercise exercise, Judgement failed) {
        Optional<String> costly = Exhibit.of(failed).stream()
                .flatMap(table -> firstMarked(table).stream())
                .findFirst();
        if (costly.isEmpty()) {
            return "That doesn't finish in time. Where does the time go?";
        }
        return exercise.settings().calls().keySet().stream()
                .filter(costly.get()::equalsIgnoreCase)
                .findFirst()
                .map(call -> "Suppose the tables are large. How much does the database have to read for " + call + "?")
                .orElse("The query is fast. What do your indexes cost on each write?");
    }

    /// The first cell of the first row that has a remark.
    private static Optional<String> firstMarked(Exhibit table) {
        return IntStream.range(0, table.marks().size())
                .filter(row -> !table.marks().get(row).isEmpty())
                .mapToObj(row -> table.rows().get(row).getFirst())
                .findFirst();
    }

    /// After an error or a needless wait, the tables aren't what's wrong.
    private static String aboutRace(Judgement failed) {
        if (Exhibit.of(failed).stream().anyMatch(exhibit -> exhibit.title().equals("Expected"))) {
            return "What's in the tables at the end, and what should be?";
        }
        String finding = failed.failure().map(Judgement.Failure::message).orElse("");
        return finding.startsWith("One client waits")
                ? "Does one client really have to wait for the other?"
                : "Why does it end in an error?";
    }

    /// Leaves out results and advice. Empty if a table is cut short.
    private static List<String> failingCase(SqlExercise exercise, List<Exhibit> exhibits) {
        List<String> tables =
                exercise.schema().tables().stream().map(Schema.Table::name).toList();
        List<String> lines = new ArrayList<>();
        String note = "";
        for (Exhibit exhibit : exhibits) {
            if (exhibit.kind() == Exhibit.Kind.NOTE) {
                note = exhibit.text();
            } else if (STEPS.contains(exhibit.title())) {
                lines.add(exhibit.plain().replace("; -- refused", ";"));
            } else if (tables.contains(exhibit.title())) {
                if (!exhibit.text().isEmpty()) {
                    return List.of();
                }
                // The note right before the first table has the parameters.
                if (lines.isEmpty() && !exercise.settings().parameters().isEmpty()) {
                    lines.add(note);
                }
                lines.add(exhibit.title() + ":\n" + exhibit.plain() + "\n");
            }
        }
        return List.copyOf(lines);
    }
}
