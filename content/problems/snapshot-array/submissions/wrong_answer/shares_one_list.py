# Wrong: lets later writes change earlier snapshots.
class SnapshotArray:
    def __init__(self, length):
        self.values, self.snapshots = [0] * length, []

    def set(self, index, val):
        self.values[index] = val

    def snap(self):
        self.snapshots.append(self.values)
        return len(self.snapshots) - 1

    def get(self, index, snap_id):
        return self.snapshots[snap_id][index]
