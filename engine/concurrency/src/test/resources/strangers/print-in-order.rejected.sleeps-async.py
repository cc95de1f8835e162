import asyncio
class Steps:
    async def first(self, show):
        await show()
    async def second(self, show):
        await asyncio.sleep(0.1)
        await show()
    async def third(self, show):
        await asyncio.sleep(0.2)
        await show()
