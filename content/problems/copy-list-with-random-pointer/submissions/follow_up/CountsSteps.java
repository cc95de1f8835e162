// Follow-up: walks from the head to the target of each random pointer.
class Solution {
    RandomNode copyRandomList(RandomNode head) {
        var originals = new ArrayList<RandomNode>();
        var copies = new ArrayList<RandomNode>();
        for (RandomNode node = head; node != null; node = node.next) {
            originals.add(node);
            copies.add(new RandomNode(node.val));
        }
        for (int i = 0; i < copies.size(); i++) {
            copies.get(i).next = i + 1 < copies.size() ? copies.get(i + 1) : null;
            int target = originals.indexOf(originals.get(i).random);
            copies.get(i).random = target < 0 ? null : copies.get(target);
        }
        return copies.isEmpty() ? null : copies.get(0);
    }
}
