package onsite.app.exercises.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import onsite.app.platform.lifecycle.InterviewAdapter;
import onsite.app.platform.roundformats.EvidenceQuestion;
import onsite.exercise.Judgement;
import onsite.exercise.Verdict;
import onsite.interviewer.Agenda;
import onsite.rubrics.AnswerType;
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
                AnswerType.QUERY,
                "Take a minute to read the task and the example. What would you like to know about the data?",
                "How would you go about it?",
                "Go ahead and write it.",
                "Go ahead and submit it.",
                List.of(),
                List.of("edges", "cost"));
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
            return Optional.of("How much work does the database do for that when the tables are large?");
        }
        String question = switch (exercise.settings().kind()) {
            case QUERY, SPEED -> "What does your query return for this data, and what should it return?";
            case SCHEMA -> "What does your schema do with these statements, and what should it do?";
            case RACE -> "Suppose it runs like this. What's in the tables at the end?";
        };
        return EvidenceQuestion.of(question, failingCase(exercise, Exhibit.of(failed)));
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
                lines.add(exhibit.plain());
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
        return lines;
    }
}
