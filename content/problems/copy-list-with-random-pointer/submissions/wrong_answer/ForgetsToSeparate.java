// Wrong: fails on every nonempty list, for example because it leaves the original list changed.
class Solution {
    RandomNode copyRandomList(RandomNode head) {
        for (RandomNode node = head; node != null; node = node.next.next) {
            var copy = new RandomNode(node.val);
            copy.next = node.next;
            node.next = copy;
        }
        for (RandomNode node = head; node != null; node = node.next.next) {
            node.next.random = node.random == null ? null : node.random.next;
        }
        return head == null ? null : head.next;
    }
}
