# Wrong: assumes a block can start anywhere.
class Solution:
    def ipToCIDR(self, ip: str, n: int) -> list[str]:
        start = int.from_bytes(map(int, ip.split(".")), "big")
        blocks = []
        while n > 0:
            bits = n.bit_length() - 1
            address = ".".join(map(str, start.to_bytes(4, "big")))
            blocks.append(f"{address}/{32 - bits}")
            start += 1 << bits
            n -= 1 << bits
        return blocks
