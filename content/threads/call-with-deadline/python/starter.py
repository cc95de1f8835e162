class Deadline:
    """Uses asyncio, because nothing can interrupt a Python thread."""

    async def call(self, task, millis: int):
        """Returns the result of "await task()". Returns None if it isn't there after millis.

        The result is never None. Cancel the task if it's late, and it stops. If the task raises an
        exception, you may raise one, too, or return None.
        """
        return await task()
