class BSTIterator {
  private readonly stack: TreeNode[] = [];

  constructor(root: TreeNode | null) {
    this.pushLeftEdge(root);
  }

  next(): number {
    const node = this.stack.pop()!;
    this.pushLeftEdge(node.right);
    return node.val;
  }

  hasNext(): boolean {
    return this.stack.length > 0;
  }

  private pushLeftEdge(top: TreeNode | null): void {
    for (let node = top; node; node = node.left) this.stack.push(node);
  }
}
