import java.util.Arrays;
import java.util.Comparator;
import java.util.Objects;

// Wrong: concatenates the lists in order of their first values instead of merging them.
class Solution {
    ListNode mergeKLists(ListNode[] lists) {
        ListNode before = new ListNode();
        ListNode[] tail = {before};
        Arrays.stream(lists)
                .filter(Objects::nonNull)
                .sorted(Comparator.comparingInt(list -> list.val))
                .forEach(list -> {
                    tail[0].next = list;
                    while (tail[0].next != null) {
                        tail[0] = tail[0].next;
                    }
                });
        return before.next;
    }
}
