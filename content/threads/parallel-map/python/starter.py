# Threads use this class. With asyncio, write "async def apply", and "await work(item)".
class ParallelMap:
    def apply(self, items: list, work) -> list:
        """Returns work(item) for each item.

        Several threads may call this method at once. Neither items nor results are ever None, and
        work never raises an exception.
        """
        return []
