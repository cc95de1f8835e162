# Wrong: always puts `0.0.0.0` in a block by itself.
class Solution:
    def ipToCIDR(self, ip: str, n: int) -> list[str]:
        start = int.from_bytes(map(int, ip.split(".")), "big")
        blocks = []
        while n > 0:
            bits = n.bit_length() - 1
            while 1 << bits > max(1, start & -start):
                bits -= 1
            address = ".".join(map(str, start.to_bytes(4, "big")))
            blocks.append(f"{address}/{32 - bits}")
            start += 1 << bits
            n -= 1 << bits
        return blocks
