"""What a guest asks for."""

from dataclasses import dataclass, field

from kitchen import Dish

MEMBER_PERCENT = 90


@dataclass
class Wishes:
    avoided: set[str] = field(default_factory=set)
    kids: bool = False
    member: bool = False

    @staticmethod
    def parse(words: list[str]) -> "Wishes":
        wishes = Wishes()
        for word in words:
            if word.startswith("no-"):
                wishes.avoided.add(word.removeprefix("no-"))
            elif word == "kids":
                wishes.kids = True
            elif word == "member":
                wishes.member = True
            else:
                raise ValueError(f"we don't know the wish {word}")
        return wishes

    def apply(self, dishes: list[Dish]) -> list[Dish]:
        if self.avoided:
            dishes = [dish for dish in dishes if not dish.allergens & self.avoided]
        if self.kids:
            dishes += [Dish("main", "kids-plate", 650)]
        if self.member:
            for dish in dishes:
                dish.cents = dish.cents * MEMBER_PERCENT // 100
        return dishes
