from box_office import BoxOffice
from order import Order
from seat import Row


class Showing(BoxOffice):
    def __init__(self, rows: list[Row]) -> None:
        pass

    def buy(self, people: int) -> Order | None:
        raise NotImplementedError

    def refund(self, order: Order) -> None:
        raise NotImplementedError
