# Wrong: stops looking for a node's `next` when its parent's neighbor has no children.
class Solution:
    def connect(self, root):
        if not root:
            return None
        cousin = root.next and (root.next.left or root.next.right)
        if root.left:
            root.left.next = root.right or cousin
        if root.right:
            root.right.next = cousin
        self.connect(root.right)
        self.connect(root.left)
        return root
