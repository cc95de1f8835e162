class Allocator {
public:
    Allocator(int n) : capacity(n) {}

    int allocate(int size, int mID) {
        int start = 0;
        auto next = blocks.begin();
        while (next != blocks.end() && next->start - start < size) {
            start = next->start + next->size;
            ++next;
        }
        if (capacity - start < size) {
            return -1;
        }
        blocks.insert(next, Block{start, size, mID});
        return start;
    }

    int freeMemory(int mID) {
        int freed = 0;
        for (const Block& block : blocks) {
            if (block.owner == mID) {
                freed += block.size;
            }
        }
        erase_if(blocks, [&](const Block& block) { return block.owner == mID; });
        return freed;
    }

private:
    struct Block {
        int start;
        int size;
        int owner;
    };

    vector<Block> blocks; // sorted by start
    int capacity;
};
