from abc import ABC, abstractmethod


class Warehouse(ABC):
    """At the start, every product is out of stock."""

    @abstractmethod
    def arrive(self, product: str, count: int) -> None:
        """Add a delivery to the stock."""

    @abstractmethod
    def sell(self, product: str, count: int) -> bool:
        """Return whether there were enough."""

    @abstractmethod
    def correct(self, product: str, count: int) -> None:
        """Set the stock, after somebody counted how many there really are."""
