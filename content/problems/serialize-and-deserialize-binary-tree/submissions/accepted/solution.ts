function serialize(root: TreeNode | null): string {
  const parts: string[] = [];

  function write(node: TreeNode | null): void {
    parts.push(node ? String(node.val) : "#");
    if (node) {
      write(node.left);
      write(node.right);
    }
  }

  write(root);
  return parts.join(" ");
}

function deserialize(data: string): TreeNode | null {
  const parts = data.split(" ");
  let next = 0;

  function read(): TreeNode | null {
    const part = parts[next++];
    if (part === "#") return null;
    const node = new TreeNode(Number(part));
    node.left = read();
    node.right = read();
    return node;
  }

  return read();
}
