class Solution:
    def serialize(self, root: TreeNode | None) -> str:
        lines = []

        def write(node: TreeNode | None, path: str) -> None:
            if node:
                lines.append(f"{path}={node.val}")
                write(node.left, path + "L")
                write(node.right, path + "R")

        write(root, "")
        return "\n".join(lines)

    def deserialize(self, data: str) -> TreeNode | None:
        above = TreeNode(0)  # the root is its left child
        for line in data.splitlines():
            path, value = line.split("=")
            *steps, last = "L" + path
            parent = above
            for step in steps:
                parent = parent.left if step == "L" else parent.right
            if last == "L":
                parent.left = TreeNode(int(value))
            else:
                parent.right = TreeNode(int(value))
        return above.left
