function serialize(root: TreeNode | null): string {
  const parts: string[] = [];
  const queue = [root];
  // The loop also visits the nodes that it adds.
  for (const node of queue) {
    if (node) {
      parts.push(String(node.val));
      queue.push(node.left, node.right);
    } else {
      parts.push("#");
    }
  }
  return parts.join(" ");
}

function deserialize(data: string): TreeNode | null {
  const nodes = data.split(" ").map((part) => (part === "#" ? null : new TreeNode(Number(part))));
  let next = 0;
  const root = nodes[next++];
  const queue = [root];
  for (const node of queue) {
    if (node) {
      node.left = nodes[next++];
      node.right = nodes[next++];
      queue.push(node.left, node.right);
    }
  }
  return root;
}
