# Wrong: doesn't carry unchanged values over from one snapshot to the next.
class SnapshotArray:
    def __init__(self, length):
        self.changes = [{}]

    def set(self, index, val):
        self.changes[-1][index] = val

    def snap(self):
        self.changes.append({})
        return len(self.changes) - 2

    def get(self, index, snap_id):
        return self.changes[snap_id].get(index, 0)
