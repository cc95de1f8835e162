# Wrong: reads one character per value, so it splits 23 into 2 and 3 and loses minus signs.
class Solution:
    def serialize(self, root: TreeNode | None) -> str:
        if root is None:
            return "#"
        return str(abs(root.val)) + self.serialize(root.left) + self.serialize(root.right)

    def deserialize(self, data: str) -> TreeNode | None:
        characters = iter(data)

        def read():
            character = next(characters, "#")
            return None if character == "#" else TreeNode(int(character), read(), read())

        return read()
