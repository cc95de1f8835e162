# A dictionary and a linked list of our own, with one lock around both.
import threading


class Node:
    __slots__ = ("key", "value", "before", "after")

    def __init__(self, key=None, value=None):
        self.key = key
        self.value = value
        self.before = self.after = self


class LruCache:
    def __init__(self, capacity):
        self._capacity = capacity
        self._nodes = {}
        self._ends = Node()
        self._lock = threading.RLock()

    def get(self, key):
        with self._lock:
            node = self._nodes.get(key)
            if node is None:
                return None
            self._unlink(node)
            self._append(node)
            return node.value

    def put(self, key, value):
        with self._lock:
            if key in self._nodes:
                self._unlink(self._nodes[key])
            self._nodes[key] = Node(key, value)
            self._append(self._nodes[key])
            if len(self._nodes) > self._capacity:
                oldest = self._ends.after
                self._unlink(oldest)
                del self._nodes[oldest.key]

    def _unlink(self, node):
        node.before.after, node.after.before = node.after, node.before

    def _append(self, node):
        node.before, node.after = self._ends.before, self._ends
        node.before.after = node.after.before = node
