package onsite.app.platform.rounds;

import static java.util.function.Predicate.not;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.store.SubmissionId;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.runner.sandbox.HostFailure;

/// Finds a round's submissions and their verdicts in one user's journal.
///
/// @param parts maps an exercise to its submission ids, one per stage
record RoundSubmissions(Journal journal, Function<ExerciseId, List<ExerciseId>> parts) {
    private static final int SUBMISSIONS_MAX = 200;

    Optional<StoredSubmission> find(SubmissionId id) {
        return journal.history().find(id);
    }

    Optional<Judgement> judgement(SubmissionId id) {
        return find(id).flatMap(StoredSubmission::judgement);
    }

    /// @param judged the ids of the runs and submissions whose verdicts are in, sorted
    /// @param complete whether every run and submission has its verdict
    record Judging(List<String> judged, boolean complete) {}

    Judging judging(RoundState round) {
        Set<String> judged = new TreeSet<>();
        boolean complete = true;
        for (RoundExerciseState item : round.items()) {
            List<StoredSubmission> all =
                    new ArrayList<>(during(round, item.exercise()).toList());
            Set<SubmissionId> listed = all.stream().map(StoredSubmission::id).collect(Collectors.toSet());
            item.sent()
                    .filter(sent -> !listed.contains(sent.id()))
                    .forEach(sent -> find(sent.id()).ifPresent(all::add));
            for (StoredSubmission each : all) {
                if (isExplained(each)) {
                    judged.add(each.id().text());
                } else {
                    complete = false;
                }
            }
        }
        return new Judging(List.copyOf(judged), complete);
    }

    private static boolean isExplained(StoredSubmission submission) {
        return submission.judged().filter(StoredSubmission.Judged::explained).isPresent();
    }

    /// The submissions from any page that were made during the round and have a verdict, oldest first.
    List<StoredSubmission> judged(RoundState round, RoundExerciseState item) {
        return during(round, item.exercise())
                .filter(each ->
                        each.judgement().filter(not(HostFailure::prevented)).isPresent())
                .toList();
    }

    /// Whether the candidate submitted code, but a full disk or the like kept the judge from running any of it.
    boolean wereAllPrevented(RoundState round, RoundExerciseState item) {
        List<StoredSubmission> all = during(round, item.exercise()).toList();
        return !all.isEmpty()
                && all.stream()
                        .allMatch(each ->
                                each.judgement().filter(HostFailure::prevented).isPresent());
    }

    /// Whether the candidate had submitted code for an exercise before this moment, here or on another site.
    boolean wasSubmitted(ExerciseId exercise, Instant before) {
        return submissions(exercise).anyMatch(each -> each.at().isBefore(before));
    }

    private Stream<StoredSubmission> submissions(ExerciseId exercise) {
        return parts.apply(exercise).stream()
                .filter(id -> !id.is(ExerciseId.QUESTION))
                .flatMap(id -> journal.history().newest(Optional.of(id), Optional.empty(), SUBMISSIONS_MAX).stream());
    }

    /// The submissions for an exercise, from any page, made while the round ran; oldest first.
    private Stream<StoredSubmission> during(RoundState round, ExerciseId exercise) {
        return submissions(exercise)
                .filter(each -> round.includes(each.at()))
                .sorted(Comparator.comparing(StoredSubmission::at));
    }
}
