// Wrong: returns the root whenever `p` and `q` are at different depths.
class Solution {
    Node lowestCommonAncestor(Node p, Node q) {
        Node first = p;
        Node second = q;
        while (first != second) {
            first = first.parent == null ? first : first.parent;
            second = second.parent == null ? second : second.parent;
        }
        return first;
    }
}
