// Wrong: fails whenever a random pointer is set, for example because the copy points to an original
// node.
class Solution {
    public Node copyRandomList(Node head) {
        Node before = new Node(0);
        Node tail = before;
        for (Node node = head; node != null; node = node.next) {
            tail.next = new Node(node.val);
            tail = tail.next;
            tail.random = node.random;
        }
        return before.next;
    }
}
