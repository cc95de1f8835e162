function serialize(root: TreeNode | null): string {
  const lines: string[] = [];

  function write(node: TreeNode | null, path: string): void {
    if (node) {
      lines.push(`${path}=${node.val}`);
      write(node.left, path + "L");
      write(node.right, path + "R");
    }
  }

  write(root, "");
  return lines.join("\n");
}

function deserialize(data: string): TreeNode | null {
  if (data === "") return null;
  const above = new TreeNode(0); // the root is its left child
  for (const line of data.split("\n")) {
    const [path, value] = line.split("=");
    const steps = ["L", ...path];
    const last = steps.pop();
    let parent = above;
    for (const step of steps) parent = step === "L" ? parent.left! : parent.right!;
    if (last === "L") {
      parent.left = new TreeNode(Number(value));
    } else {
      parent.right = new TreeNode(Number(value));
    }
  }
  return above.left;
}
