// Wrong: returns `true` from `hasNext` even when the remaining lists have no integers left.
import java.util.*;

class NestedIterator implements Iterator<Integer> {
    private final Deque<Iterator<NestedInteger>> stack = new ArrayDeque<>();

    NestedIterator(List<NestedInteger> nestedList) {
        stack.push(nestedList.iterator());
    }

    @Override
    public boolean hasNext() {
        return !stack.isEmpty();
    }

    @Override
    public Integer next() {
        return advance();
    }

    private Integer advance() {
        while (!stack.isEmpty()) {
            if (!stack.peek().hasNext()) {
                stack.pop();
                continue;
            }
            NestedInteger element = stack.peek().next();
            if (element.isInteger()) {
                return element.getInteger();
            }
            stack.push(element.getList().iterator());
        }
        return null;
    }
}
