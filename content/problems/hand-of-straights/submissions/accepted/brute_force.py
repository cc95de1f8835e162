class Solution:
    def is_n_straight_hand(self, hand: list[int], group_size: int) -> bool:
        cards = hand.copy()
        while cards:
            first = min(cards)
            for card in range(first, first + group_size):
                if card not in cards:
                    return False
                cards.remove(card)
        return True
