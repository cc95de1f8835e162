# Follow-up: looks at the first slot without checking that there is one.
class Solution:
    def compact_slots(self, slots: list[int]) -> None:
        free = 0 if slots[0] == 0 else 1
        for i in range(1, len(slots)):
            if slots[i] != 0:
                slots[free], slots[i] = slots[i], slots[free]
                free += 1
