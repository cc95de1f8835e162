# Wrong: follows `next` pointers in the right subtree before they're set.
class Solution:
    def connect(self, root):
        if not root:
            return None
        other = root.next
        while other and not other.left and not other.right:
            other = other.next
        cousin = other and (other.left or other.right)
        if root.left:
            root.left.next = root.right or cousin
        if root.right:
            root.right.next = cousin
        self.connect(root.left)
        self.connect(root.right)
        return root
