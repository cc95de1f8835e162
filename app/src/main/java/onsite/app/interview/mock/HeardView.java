package onsite.app.interview.mock;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundObservations;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.rounds.StoredObservation;
import onsite.app.platform.rounds.StoredObservation.About;
import onsite.catalog.InputNotation;
import onsite.exercise.Problem;
import onsite.exercise.text.HumanFormat;

/// The view model of "What I heard": the interviewer's notes on one exercise.
public record HeardView(List<Row> rows, int upTo) {
    /// @param value may be empty
    /// @param quote empty if the candidate used a form
    /// @param remark why it doesn't count, or can't change; may be empty
    /// @param input of a dry run, in the notation of the examples; may be empty
    /// @param mayChange whether the candidate can correct or remove it
    public record Row(
            RoundObservations.Entry entry, String value, String quote, String remark, String input, boolean mayChange) {
        public About about() {
            return entry.noted().about();
        }

        public String label() {
            return switch (about()) {
                case APPROACH -> "Approach";
                case TIME -> "Time";
                case SPACE -> "Space";
                case DRY_RUN -> "Dry run";
            };
        }

        public String id() {
            return "heard-" + entry.seq() + "-" + entry.index();
        }

        public boolean isProposed() {
            return entry.noted().isComplete() && !entry.noted().counts();
        }

        /// Such as `Time: O(n)`.
        public String heading() {
            return value.isEmpty() ? label() : label() + ": " + value;
        }
    }

    public HeardView {
        rows = List.copyOf(rows);
    }

    /// The latest approach, time and space, and every dry run. After a result, also the complexity that it froze.
    public static HeardView of(MockUserContext mock, RoundState round, RoundExerciseState item) {
        RoundObservations observations = item.observations();
        if (observations.all().isEmpty()) {
            return new HeardView(List.of(), 0);
        }
        int accepted = new CandidateWork(mock, round, item)
                .judged().stream()
                        .filter(CandidateWork.Judged::isAccepted)
                        .mapToInt(CandidateWork.Judged::seq)
                        .max()
                        .orElse(Integer.MAX_VALUE);
        List<Row> rows = new ArrayList<>();
        latest(observations.about(About.APPROACH))
                .ifPresent(entry -> rows.add(row(entry, "", "", item.mayDismiss(entry))));
        for (About about : List.of(About.TIME, About.SPACE)) {
            boolean frozen = accepted < Integer.MAX_VALUE;
            latest(observations.about(about).filter(each -> each.seq() < accepted))
                    .ifPresent(entry -> rows.add(row(
                            entry, bound(entry), frozen ? "Frozen, because you've seen the result." : "", !frozen)));
            latest(observations.about(about).filter(each -> each.seq() > accepted))
                    .ifPresent(entry ->
                            rows.add(row(entry, bound(entry), "You said this after you saw the result.", false)));
        }
        mock.problem(item)
                .ifPresent(problem ->
                        observations.about(About.DRY_RUN).forEach(entry -> rows.add(dryRun(entry, problem, item))));
        return new HeardView(rows, observations.all().getLast().seq());
    }

    private static Optional<RoundObservations.Entry> latest(Stream<RoundObservations.Entry> entries) {
        return entries.reduce((_, later) -> later);
    }

    private static Row row(RoundObservations.Entry entry, String value, String remark, boolean mayChange) {
        return new Row(entry, value, entry.noted().evidence().quote(), remark, "", mayChange);
    }

    private static String bound(RoundObservations.Entry entry) {
        StoredObservation noted = entry.noted();
        return "O(" + (noted.detail().isEmpty() ? HumanFormat.growth(noted.value()) : noted.detail()) + ")";
    }

    private static Row dryRun(RoundObservations.Entry entry, Problem problem, RoundExerciseState item) {
        StoredObservation noted = entry.noted();
        String input = InputNotation.showInput(problem.signature(), noted.value());
        return new Row(
                entry,
                noted.isComplete() ? String.join(", ", input.lines().toList()) + " → " + noted.detail() : "",
                noted.evidence().quote(),
                noted.isComplete()
                        ? ""
                        : "I didn't catch the " + (input.isEmpty() ? "input" : "result")
                                + ". Add it to make this count.",
                input,
                item.mayDismiss(entry));
    }

    public List<Row> proposals() {
        return rows.stream().filter(Row::isProposed).toList();
    }
}
