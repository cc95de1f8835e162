import java.util.ArrayList;
import java.util.List;

// Wrong: looks for gaps between blocks in allocation order instead of address order, so it can hand
// out memory that's in use.
class Allocator {
    private record Block(int start, int size, int owner) {}

    private final List<Block> blocks = new ArrayList<>();
    private final int capacity;

    Allocator(int n) {
        capacity = n;
    }

    int allocate(int size, int mID) {
        int start = 0;
        for (Block block : blocks) {
            if (start + size <= block.start()) {
                break;
            }
            start = block.start() + block.size();
        }
        if (start + size > capacity) {
            return -1;
        }
        blocks.add(new Block(start, size, mID));
        return start;
    }

    int freeMemory(int mID) {
        int freed = 0;
        for (Block block : blocks) {
            if (block.owner() == mID) {
                freed += block.size();
            }
        }
        blocks.removeIf(block -> block.owner() == mID);
        return freed;
    }
}
