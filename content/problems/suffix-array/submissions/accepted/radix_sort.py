class Solution:
    def suffix_array(self, text: str) -> list[list[int]]:
        n = len(text)
        order = sorted(range(n), key=lambda suffix: text[suffix])
        rank = ranks(order, [ord(char) for char in text])
        length = 1
        while len(set(rank)) < n:
            # The suffixes without a second half come first.
            by_second_half = list(range(n - length, n)) + [i - length for i in order if i >= length]
            order = sorted_by_rank(by_second_half, rank)
            # Prefix doubling: two ranks make one key for twice as many characters.
            second = rank[length:] + [-1] * length
            rank = ranks(order, [a * (n + 1) + b for a, b in zip(rank, second)])
            length *= 2
        return [order, common_lengths(text, order, rank)]


def sorted_by_rank(suffixes: list[int], rank: list[int]) -> list[int]:
    """A stable counting sort."""
    free = list(range(len(suffixes)))
    order = [0] * len(suffixes)
    for suffix in suffixes:
        bucket = rank[suffix]
        order[free[bucket]] = suffix
        free[bucket] += 1
    return order


def ranks(order: list[int], keys: list[int]) -> list[int]:
    """The rank of a suffix is the first index of suffixes with equal keys."""
    rank = [0] * len(order)
    first, previous = 0, None
    for position, suffix in enumerate(order):
        if keys[suffix] != previous:
            first, previous = position, keys[suffix]
        rank[suffix] = first
    return rank


def common_lengths(text: str, order: list[int], rank: list[int]) -> list[int]:
    """Kasai's algorithm. The final rank of a suffix is its position in order."""
    lengths = [0] * len(text)
    common = 0
    for suffix, position in enumerate(rank):
        if position > 0:
            previous = order[position - 1]
            end = len(text) - max(suffix, previous)
            while common < end and text[suffix + common] == text[previous + common]:
                common += 1
            lengths[position] = common
            common = max(common - 1, 0)  # the next suffix shares at least this much
    return lengths
