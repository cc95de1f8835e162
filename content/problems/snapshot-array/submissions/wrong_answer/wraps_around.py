from bisect import bisect_left


# Wrong: returns the newest value instead of 0 for a snapshot taken before the first write to that
# index.
class SnapshotArray:
    def __init__(self, length):
        self.histories = [[] for _ in range(length)]
        self.next_id = 0

    def set(self, index, val):
        self.histories[index].append((self.next_id, val))

    def snap(self):
        self.next_id += 1
        return self.next_id - 1

    def get(self, index, snap_id):
        history = self.histories[index]
        return history[bisect_left(history, (snap_id + 1,)) - 1][1] if history else 0
