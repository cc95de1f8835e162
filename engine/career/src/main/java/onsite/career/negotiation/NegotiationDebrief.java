package onsite.career.negotiation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import onsite.career.offer.Money;

/// The debrief of a negotiation: what each move gained or missed. All amounts are over four years.
///
/// A move's miss is the drop in the best achievable outcome. So the gains add up to the increase over the first offer,
/// and the misses to the money left on the table.
///
/// @param gained the increase over the first offer; negative if the company withdrew it
/// @param missed how much more the company would have paid
/// @param next where to retry; empty if nothing was missed
public record NegotiationDebrief(Money gained, Money missed, List<Row> rows, Optional<Next> next) {
    /// @param day the day of the move, as in [NegotiationState]
    public record Row(int day, String said, String note, Money gained, Money missed) {}

    /// @param move how many moves to keep before trying something else
    /// @param instead what to say there
    public record Next(int move, int day, String instead) {}

    public static NegotiationDebrief of(Negotiation practice) {
        List<NegotiationTurn> steps = practice.steps();
        List<Money> best = new ArrayList<>();
        best.add(practice.best(NegotiationState.first(practice.setup())));
        steps.forEach(step -> best.add(practice.best(step.after())));
        List<Money> missed = IntStream.range(0, steps.size())
                .mapToObj(i -> best.get(i).minus(best.get(i + 1)))
                .toList();
        Optional<Integer> worst = IntStream.range(0, steps.size())
                .boxed()
                .filter(i -> missed.get(i).cents() > 0)
                .max(Comparator.comparing(missed::get));
        var notes = new MoveCommentary(practice);
        List<Row> rows = IntStream.range(0, steps.size())
                .mapToObj(i -> {
                    NegotiationTurn step = steps.get(i);
                    boolean isWorst = worst.filter(w -> w == i).isPresent();
                    return new Row(
                            step.before().day(),
                            practice.words().said(step),
                            notes.about(step, missed.get(i), isWorst && steps.size() > 1),
                            step.gained(),
                            missed.get(i));
                })
                .toList();
        return new NegotiationDebrief(
                practice.state()
                        .table()
                        .total()
                        .minus(practice.setup().opening().total()),
                Money.sum(missed),
                rows,
                worst.flatMap(i -> next(practice, i)));
    }

    private static Optional<Next> next(Negotiation practice, int i) {
        NegotiationState before = practice.steps().get(i).before();
        return practice.advice(before).map(move -> {
            var step = new NegotiationTurn(before, move, before, List.of());
            return new Next(i, before.day(), practice.words().said(step));
        });
    }
}
