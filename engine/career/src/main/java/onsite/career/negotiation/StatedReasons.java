package onsite.career.negotiation;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import onsite.career.negotiation.NegotiationMove.Kind;
import onsite.career.offer.Money;

/// The yearly figures that the candidate has cited in a call. Onsite suggests no request that exceeds all of them.
///
/// @param steps the call so far
/// @param state the moment of the request
record StatedReasons(
        NegotiationSetup setup, RecruiterBudget budget, List<NegotiationTurn> steps, NegotiationState state) {
    /// True until the candidate has cited a figure.
    boolean support(OfferTerms request) {
        if (!RecruiterRules.hasReason(state)) {
            return true;
        }
        // The market data is made up from the offer as it's counted, so an unknown renewal is in neither.
        if (state.used().contains(Kind.DATA) && request.average().compareTo(budget.reported()) <= 0) {
            return true;
        }
        return Stream.of(
                        cited(Kind.RIVAL, setup.rival().map(NegotiationSetup.Rival::average)),
                        cited(Kind.CURRENT, setup.current()),
                        cited(Kind.BLUFF, bluff()))
                .flatMap(Optional::stream)
                .anyMatch(figure -> request.highestAverage().compareTo(figure) <= 0);
    }

    private Optional<Money> cited(Kind reason, Optional<Money> figure) {
        return state.used().contains(reason) ? figure : Optional.empty();
    }

    private Optional<Money> bluff() {
        return steps.stream()
                .map(NegotiationTurn::move)
                .filter(move -> move.kind() == Kind.BLUFF)
                .map(NegotiationMove::amount)
                .max(Money::compareTo);
    }

    /// Lowers the amounts in turn until a reason supports them together. One that's no longer a raise drops out.
    Map<PayComponent, Money> cap(Map<PayComponent, Money> typical) {
        var asks = new TreeMap<>(typical);
        var turns = new ArrayDeque<>(asks.keySet());
        while (!turns.isEmpty() && !support(state.table().with(asks))) {
            PayComponent part = turns.remove();
            Money lower = part.steps(state.table().with(asks).get(part).cents() - 1);
            if (lower.compareTo(state.table().get(part)) > 0) {
                asks.put(part, lower);
                turns.add(part);
            } else {
                asks.remove(part);
            }
        }
        return asks;
    }
}
