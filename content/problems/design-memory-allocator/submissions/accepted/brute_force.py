class Allocator:
    def __init__(self, n: int):
        self._owners = [0] * n  # 0 for a free unit

    def allocate(self, size: int, m_id: int) -> int:
        run = 0
        for i, owner in enumerate(self._owners):
            run = run + 1 if owner == 0 else 0
            if run == size:
                start = i + 1 - size
                self._owners[start : i + 1] = [m_id] * size
                return start
        return -1

    def free_memory(self, m_id: int) -> int:
        freed = self._owners.count(m_id)
        self._owners = [0 if owner == m_id else owner for owner in self._owners]
        return freed
