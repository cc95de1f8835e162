class StripedMap:
    """A key's stripe is hash(key) modulo the number of stripes."""

    def __init__(self, stripes: int):
        pass

    def get(self, key):
        """Returns the value, or None if there is none. Keys and values are never None."""

    def put(self, key, value) -> None:
        """Adds the value, or replaces the old one."""

    def get_or_create(self, key, create):
        """Returns the value. If there is none, adds what create(key) returns.

        If create raises an exception, the caller gets it, and the map stays as it was.
        """

    def remove(self, key) -> None:
        pass

    def size(self) -> int:
        """Returns how many keys the map has.

        This number was right at some moment during the call.
        """
        return 0
