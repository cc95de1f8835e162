from collections.abc import Iterable

from card import Card, Rank

GOAL = 21


def best_score(hand: list[Card]) -> int:
    """Return the highest total that isn't over 21, or the lowest one if all of them are."""
    totals = {0}
    for card in hand:
        totals = {total + points for total in totals for points in _points(card.rank)}
    return max((total for total in totals if total <= GOAL), default=min(totals))


def _points(rank: Rank) -> Iterable[int]:
    """Return everything that a card can be worth."""
    match rank:
        case Rank.ACE:
            return [1, 11]
        case Rank.JACK | Rank.QUEEN | Rank.KING:
            return [10]
        case Rank.JOKER:
            return range(1, 11)
        case _:
            return [rank.value]
