package onsite.app.career.applications;

import io.javalin.http.Context;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.platform.html.Form;
import onsite.app.platform.schedule.ApplicationStore;
import onsite.app.platform.web.FormParams;
import onsite.career.application.Preparation;
import onsite.career.application.Preparation.OwnRound;
import onsite.career.typed.InputParser;
import onsite.career.typed.ParseResult;
import onsite.exercise.interview.LoopPhase;
import onsite.exercise.interview.Round;
import onsite.exercise.interview.RoundType;

/// The form for the rounds of one phase. The fields of each row end in the phase and a number, such as `type-screen-1`.
public final class RoundsForm extends Form {

    public static final int PROBLEMS_MAX = 8;
    private static final List<String> FIELDS = List.of("type", "name", "minutes", "problems");

    private final LoopPhase phase;

    private RoundsForm(LoopPhase phase, Map<String, String> values) {
        super(values);
        this.phase = phase;
    }

    static RoundsForm of(LoopPhase phase, List<Round> rounds) {
        Map<String, String> values = new HashMap<>();
        for (int i = 0; i < rounds.size(); i++) {
            Round round = rounds.get(i);
            String row = suffix(phase, i);
            values.put("type" + row, round.type().id());
            values.put("name" + row, round.name());
            values.put("minutes" + row, String.valueOf(round.minutes()));
            values.put("problems" + row, round.type() == RoundType.CODING ? String.valueOf(round.questions()) : "1");
        }
        return new RoundsForm(phase, values);
    }

    static RoundsForm typed(LoopPhase phase, Context context) {
        List<String> names = all(phase)
                .flatMap(row -> FIELDS.stream().map(field -> field + row))
                .toList();
        return new RoundsForm(phase, FormParams.typed(context, names, ApplicationStore.LINE_MAX));
    }

    private static String suffix(LoopPhase phase, int row) {
        return "-" + phase.id() + "-" + (row + 1);
    }

    private static Stream<String> all(LoopPhase phase) {
        return IntStream.range(0, Preparation.ROUNDS_A_PHASE_MAX).mapToObj(row -> suffix(phase, row));
    }

    public LoopPhase phase() {
        return phase;
    }

    /// The suffix of each row to show: the filled ones, and some blank ones.
    public List<String> rows() {
        List<String> all = all(phase).toList();
        int used = IntStream.range(0, all.size())
                        .filter(i -> has("type" + all.get(i)) || has("minutes" + all.get(i)))
                        .max()
                        .orElse(-1)
                + 1;
        return all.subList(0, Math.min(all.size(), used + 2));
    }

    /// Empty if a field is invalid.
    ///
    /// @param known the company's rounds, which tell how many questions a round other than coding has
    Optional<List<OwnRound>> read(List<Round> known) {
        List<OwnRound> rounds =
                all(phase).flatMap(row -> round(row, known).stream()).toList();
        if (rounds.isEmpty() && !hasComplaints()) {
            complain("type" + suffix(phase, 0), "Choose at least one round.");
        }
        return hasComplaints() ? Optional.empty() : Optional.of(rounds);
    }

    private Optional<OwnRound> round(String row, List<Round> known) {
        Optional<RoundType> type = read("type" + row, RoundType::of, "Choose one of the kinds of round.");
        if (type.isEmpty()) {
            if (has("minutes" + row) && !has("name" + row)) {
                complain("type" + row, "Choose what kind of round this is.");
            }
            return Optional.empty();
        }
        require("minutes" + row, "Enter how long it takes, such as 45.");
        Optional<Integer> minutes = read("minutes" + row, RoundsForm::minutes);
        Optional<Integer> problems = read("problems" + row, text -> InputParser.count(text, 1, PROBLEMS_MAX));
        return minutes.map(length -> new OwnRound(
                phase,
                type.get(),
                value("name" + row),
                length,
                type.get() == RoundType.CODING ? problems.orElse(1) : questions(type.get(), length, known)));
    }

    /// A shorter round has fewer questions.
    private int questions(RoundType type, int minutes, List<Round> known) {
        Round usual = known.stream()
                .filter(round -> round.type() == type)
                .min(Comparator.comparing(round -> round.phase() != phase))
                .orElseGet(() -> Round.plain(phase, type, 45, type.questionsUsual()));
        return Math.clamp(Math.round((double) usual.questions() * minutes / usual.minutes()), 1, usual.questions());
    }

    private static ParseResult<Integer> minutes(String text) {
        return InputParser.duration(text, ChronoUnit.MINUTES)
                .then(length ->
                        length.toMinutes() >= Round.MINUTES.least() && length.toMinutes() <= Round.MINUTES.most()
                                ? ParseResult.of((int) length.toMinutes())
                                : ParseResult.refuse("A round takes %d to %d minutes."
                                        .formatted(Round.MINUTES.least(), Round.MINUTES.most())));
    }
}
