package onsite.app.group.sharing;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.registry.ExerciseStage;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.store.export.ImportLog;
import onsite.app.platform.text.RecordJson;
import onsite.exercise.ExerciseId;
import onsite.exercise.Verdict;

/// Lists a member's tries at an exercise, without their code.
record TryQueries(Store store) {
    /// A submission, or a run on the examples.
    ///
    /// @param verdict empty until it's judged
    /// @param submitted whether it ran on all tests
    record Try(SubmissionId id, String language, Optional<Verdict> verdict, boolean submitted, Instant at) {}

    /// In every stage of the exercise, oldest first. Leaves out runs on the member's own input.
    List<Try> of(PersonId person, ExerciseId exercise) {
        return store.read(handle -> handle.createQuery("select s.id, s.language, j.verdict, s.scope, s.at"
                        + " from submissions s left join judgements j on j.submission = s.id"
                        + " where s.person = :person and s.exercise in (<stages>) and s.scope <> 'custom'"
                        + ImportLog.NOT_RETRACTED + " order by s.at, s.n")
                .bind("person", person.n())
                .bindList("stages", ExerciseStage.ids(ExerciseStage.whole(exercise)))
                .map((row, _) -> new Try(
                        new SubmissionId(row.getString(1)),
                        row.getString(2),
                        Optional.ofNullable(row.getString(3)).flatMap(Verdict::ofCode),
                        row.getString(4).equals("all"),
                        RecordJson.time(row.getLong(5))))
                .list());
    }
}
