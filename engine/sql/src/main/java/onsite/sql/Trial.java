package onsite.sql;

import java.io.IOException;
import java.util.List;
import onsite.runner.ProgramRunner;

/// Judges one submission for one kind of exercise.
interface Trial {
    /// Runs the reference first, unless the [AnswerKeys] have its answers.
    static Trial of(SqlExercise exercise, ProgramRunner runner) throws IOException {
        var keys = new AnswerKeys(exercise, runner);
        return switch (exercise.settings().kind()) {
            case QUERY -> new QueryTrial(keys);
            case SPEED -> new SpeedTrial(keys);
            case SCHEMA -> new SchemaTrial(keys);
            case RACE -> new RaceTrial(keys);
        };
    }

    /// How many cases a submission has to pass.
    int cases();

    /// Stops at the first failure.
    ///
    /// @param cases how many to run, from the example on
    Finding judge(Session own, Script script, int cases) throws IOException;

    /// Shrinks the case that [#judge] has just found a wrong answer on.
    default Finding explain(Session own, Script script, Finding found) throws IOException {
        return found;
    }

    /// What's wrong with the exercise itself, in sentences for its author.
    default List<String> flaws() throws IOException {
        return List.of();
    }
}
