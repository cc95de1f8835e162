type Block = { start: number; size: number; owner: number };

class Allocator {
  private blocks: Block[] = []; // sorted by start
  private readonly capacity: number;

  constructor(n: number) {
    this.capacity = n;
  }

  allocate(size: number, mID: number): number {
    let start = 0;
    let index = 0;
    for (const block of this.blocks) {
      if (start + size <= block.start) break;
      start = block.start + block.size;
      index++;
    }
    if (start + size > this.capacity) return -1;
    this.blocks.splice(index, 0, { start, size, owner: mID });
    return start;
  }

  freeMemory(mID: number): number {
    let freed = 0;
    for (const block of this.blocks) {
      if (block.owner === mID) freed += block.size;
    }
    this.blocks = this.blocks.filter((block) => block.owner !== mID);
    return freed;
  }
}
