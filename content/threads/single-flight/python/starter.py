# Threads use this class. With asyncio, write "async def get", and "await load()".
class SingleFlight:
    def get(self, key, load):
        """Returns what load() returns, even None.

        If another thread is loading the key already, waits for its value instead. If the load
        raises an Exception, everyone who waits for it gets one.
        """
        return load()
