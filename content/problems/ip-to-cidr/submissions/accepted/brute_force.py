def dotted(address: int) -> str:
    return ".".join(str(byte) for byte in address.to_bytes(4, "big"))


class Solution:
    def ip_to_cidr(self, ip: str, n: int) -> list[str]:
        """Adds one address at a time, and merges the two halves of any larger block."""
        first = int.from_bytes(map(int, ip.split(".")), "big")
        blocks: list[tuple[int, int]] = []
        for address in range(first, first + n):
            start, bits = address, 0
            while blocks and blocks[-1] == (start ^ (1 << bits), bits):  # its sibling
                start, _ = blocks.pop()
                bits += 1
            blocks.append((start, bits))
        return [f"{dotted(start)}/{32 - bits}" for start, bits in blocks]
