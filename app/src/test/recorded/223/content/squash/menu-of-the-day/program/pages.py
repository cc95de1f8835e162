"""What guests get to read."""

from kitchen import Dish

BOARD_DISHES = 3


def price(dish: Dish) -> str:
    return f"${dish.cents // 100}.{dish.cents % 100:02}"


def by_price(dishes: list[Dish], highest_first: bool = False) -> list[Dish]:
    """Dishes with the same price keep their order."""
    dishes.sort(key=lambda dish: dish.cents, reverse=highest_first)
    return dishes


def menu(day: str, dishes: list[Dish]) -> str:
    if not dishes:
        return f"menu for {day}: nothing, sorry"
    lines = [f"menu for {day}"]
    lines += [f"  {dish.course:<8}{dish.name:<12}{price(dish):>7}" for dish in dishes]
    lines.append(f"  tip: {by_price(dishes)[0].name}")
    return "\n".join(lines)


def board(day: str, dishes: list[Dish]) -> str:
    best = by_price(dishes, highest_first=True)[:BOARD_DISHES]
    offers = ", ".join(f"{dish.name} {price(dish)}" for dish in best)
    return f"board for {day}: {offers or 'closed'}"
