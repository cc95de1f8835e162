package onsite.incident.shift;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import onsite.incident.drill.Action;
import onsite.incident.drill.Drill;
import onsite.incident.drill.Effect;
import onsite.incident.drill.Journey;
import onsite.incident.drill.Remedy;
import onsite.incident.drill.Verb;

/// Determines each action's outcome. Measurements come first: the author's explanation is added only where the shop
/// behaved as it says.
final class Moves {

    /// The rise in the error rate, in percentage points, that counts as harm.
    private static final int WORSE = 25;

    private static final int WORSE_AS_EXPECTED = 10;

    /// An incident can get worse by itself, so only these are blamed when that happens.
    private static final Set<Verb> RISKY =
            Set.of(Verb.ROLL_BACK, Verb.DEPLOY, Verb.RESTART, Verb.TAKE_OUT, Verb.SET, Verb.RUN);

    private final Shift shift;
    private final Drill drill;
    private final Impact impact;
    private final List<Shift.Deed> deeds;
    private final List<Action> actions;
    private final boolean fixed;

    private final Measures measures;

    /// @param fixed whether the root cause was gone in the end
    Moves(Shift shift, boolean fixed) {
        this.shift = shift;
        this.fixed = fixed;
        drill = shift.drill();
        impact = shift.impact();
        deeds = shift.deeds();
        actions = deeds.stream().map(Shift.Deed::action).toList();
        measures = new Measures(shift);
    }

    List<Move> all() {
        return IntStream.range(0, deeds.size()).mapToObj(this::move).toList();
    }

    private boolean wasFixedBefore(int index) {
        return drill.isFixedBy(actions.subList(0, index));
    }

    private boolean isRecommended(int index) {
        return drill.remedy(actions.get(index))
                .filter(it -> it.effect() == Effect.FIXES || it.effect() == Effect.HELPS)
                .isPresent();
    }

    private boolean fixes(int index) {
        return wasFixedBefore(index + 1) && !wasFixedBefore(index);
    }

    /// Whether an earlier action that works was still taking effect.
    private boolean followsRelief(int index) {
        return IntStream.range(0, index)
                .filter(at -> fixes(at) || isRecommended(at))
                .anyMatch(at -> deeds.get(at).ended() + Shift.SETTLING
                        > deeds.get(index).began());
    }

    private Move move(int index) {
        Action action = actions.get(index);
        Optional<Remedy> remedy = drill.remedy(action);
        Optional<String> damage = Move.damage(drill, action);
        if (damage.isPresent()) {
            return measured(index, Move.Outcome.HARMED, damage.get());
        }
        boolean recommended = isRecommended(index);
        if (fixes(index)) {
            return fixing(index, remedy);
        }
        Optional<Move> harm = recommended ? Optional.empty() : harm(index, remedy);
        return harm.orElseGet(() -> harmless(index, remedy, recommended));
    }

    private Move fixing(int index, Optional<Remedy> remedy) {
        boolean stayed = IntStream.rangeClosed(index + 1, actions.size()).allMatch(this::wasFixedBefore);
        if (fixed && stayed) {
            return measured(index, Move.Outcome.FIXED, "That removed the cause." + says(remedy, Effect.FIXES));
        }
        return measured(
                index,
                Move.Outcome.TIDIED,
                stayed
                        ? "That addressed the cause, but the shop hadn't been healthy for long enough when the drill ended."
                        : "That addressed the cause, but you undid it later.");
    }

    private Move harmless(int index, Optional<Remedy> remedy, boolean recommended) {
        Impact.Count before = measures.before(index, shift.watched());
        Optional<Impact.Count> after = measures.after(index);
        boolean hurting = before.bad() >= 2;
        boolean better = hurting
                && after.filter(it -> 2 * it.percent() < before.percent()).isPresent();
        boolean gone = wasFixedBefore(index);
        Optional<Remedy> known = remedy.filter(_ -> !gone);
        Action action = actions.get(index);
        // Some repairs take two steps, such as a rollback and then a restart or a refund.
        boolean completes = gone && hurting && (action.verb() == Verb.RESTART || action.verb() == Verb.RUN);
        boolean own = gone ? (completes || recommended) && !followsRelief(index) : recommended || !followsRelief(index);
        if (better && own && !known.map(Remedy::effect).equals(Optional.of(Effect.NOTHING))) {
            return improving(index, known);
        }
        if (hurting
                && known.map(Remedy::effect).equals(Optional.of(Effect.RETURNS))
                && after.isPresent()
                && measures.dipped(index, before)) {
            return measured(
                    index, Move.Outcome.RETURNED, "It only helped for a few seconds." + says(known, Effect.RETURNS));
        }
        if (Move.undoes(action, actions.subList(0, index))) {
            return measured(index, Move.Outcome.TIDIED, "That replaced one of your earlier changes.");
        }
        if (recommended || completes || isBetweenOutAndBack(index)) {
            return measured(
                    index, Move.Outcome.TIDIED, better && !own ? "Your earlier action was still taking effect." : "");
        }
        return measured(index, Move.Outcome.NOTHING, useless(index, hurting, better, known));
    }

    private String useless(int index, boolean hurting, boolean better, Optional<Remedy> known) {
        if (wasFixedBefore(index)) {
            return "You had already dealt with the cause.";
        }
        if (!hurting) {
            return "That didn't remove the cause.";
        }
        if (measures.after(index).isEmpty()) {
            return "That didn't remove the cause, and you moved on before its effect could be measured.";
        }
        return better
                ? "Things improved, but not because of that."
                : "That didn't solve it." + says(known, Effect.NOTHING);
    }

    /// Taking a server out before restarting it, and putting it back, is the careful way.
    private boolean isBetweenOutAndBack(int index) {
        Action action = actions.get(index);
        return action.verb() == Verb.TAKE_OUT
                && actions.subList(index, actions.size()).contains(new Action(Verb.PUT_BACK, action.target()));
    }

    private Move improving(int index, Optional<Remedy> known) {
        int from = deeds.get(index).ended() + Shift.SETTLING;
        int percent = measures.before(index, shift.watched()).percent();
        Optional<Integer> back = IntStream.rangeClosed(from + Shift.WINDOW, measures.next(index))
                .filter(end -> shift.isTroubled(shift.watched(), end))
                .filter(end -> 2
                                * impact.of(shift.watched(), end - measures.window(), end)
                                        .percent()
                        >= percent)
                .boxed()
                .findFirst();
        if (back.isPresent()) {
            int lasted = back.get() - Shift.WINDOW / 2 - deeds.get(index).ended();
            return measured(
                    index,
                    Move.Outcome.RETURNED,
                    "It helped for about " + Phrases.duration(lasted) + "." + says(known, Effect.RETURNS));
        }
        boolean buysTime = known.filter(it -> it.effect() == Effect.RETURNS).isPresent();
        return measured(
                index,
                Move.Outcome.HELPED,
                buysTime
                        ? "That bought time, but it didn't remove the cause."
                        : "That helped." + says(known, Effect.HELPS));
    }

    private Optional<Move> harm(int index, Optional<Remedy> remedy) {
        Shift.Deed deed = deeds.get(index);
        boolean expected = remedy.filter(it -> it.effect() == Effect.HURTS).isPresent();
        if (!expected && !RISKY.contains(deed.action().verb())) {
            return Optional.empty();
        }
        int to = Math.max(deed.ended() + 1, Math.min(deed.ended() + Shift.SETTLING, measures.next(index)));
        for (Journey journey : Journey.OF_CUSTOMERS) {
            Impact.Count during = impact.of(journey, deed.began(), to);
            Impact.Count before = measures.before(index, journey);
            // An error rate that the fault has already reached isn't blamed on the action.
            int usual = journey == shift.watched() && !expected && !wasFixedBefore(index)
                    ? measures.worst(journey, deed.began())
                    : before.percent();
            boolean proven = journey == shift.watched() && remedy.isPresent() && !expected && !wasFixedBefore(index);
            if (!proven && during.bad() >= 3 && during.percent() >= usual + (expected ? WORSE_AS_EXPECTED : WORSE)) {
                String note = "It made things worse: " + Phrases.share(journey, during) + ".";
                return Optional.of(new Move(
                        deed,
                        Move.Outcome.HARMED,
                        journey,
                        percent(before),
                        percent(during),
                        note + says(remedy.filter(_ -> !wasFixedBefore(index)), Effect.HURTS)));
            }
        }
        return Optional.empty();
    }

    private static String says(Optional<Remedy> remedy, Effect effect) {
        return remedy.filter(it -> it.effect() == effect)
                .map(it -> " " + it.says())
                .orElse("");
    }

    private static Optional<Integer> percent(Impact.Count count) {
        return Optional.of(count.percent()).filter(_ -> count.all() > 0);
    }

    private Move measured(int index, Move.Outcome outcome, String note) {
        return new Move(
                deeds.get(index),
                outcome,
                shift.watched(),
                percent(measures.before(index, shift.watched())),
                measures.after(index).map(Impact.Count::percent),
                (note + cost(index)).strip());
    }

    /// Describes the failures during a fix, or during another action that raised the error rate.
    private String cost(int index) {
        Shift.Deed deed = deeds.get(index);
        var text = new StringBuilder();
        for (Journey journey : Journey.OF_CUSTOMERS) {
            Impact.Count during = impact.of(journey, deed.began(), deed.ended());
            Impact.Count before = measures.before(index, journey);
            boolean rose = before.all() > 0 && during.percent() >= before.percent() + WORSE;
            if (during.bad() >= 3 && RISKY.contains(deed.action().verb()) && (rose || fixes(index))) {
                text.append(" While it ran, ")
                        .append(Phrases.share(journey, during))
                        .append(rose ? ", up from " + before.percent() + "% just before." : ".");
            }
        }
        return text.toString();
    }
}
