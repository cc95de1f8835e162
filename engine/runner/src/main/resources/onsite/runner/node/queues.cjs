// The queues that LeetCode provides from datastructures-js, in both of their incompatible versions. Up to version 5,
// MinPriorityQueue and MaxPriorityQueue return {element, priority}. Version 6 returns the element.

const USES_PAIRS =
  /(?:dequeue|front|back|pop)\(\)[?!]?\.(?:element|priority)\b|\{\s*(?:element|priority)\b[^}]*\}\s*=[^=>]/;

/** A binary heap. */
class PriorityQueue {
  /** @param {any} compare a function, or version 5's `{compare}` @param {Iterable<any>} values */
  constructor(compare, values = []) {
    /** @type {(a: any, b: any) => number} */
    this.compare = compare?.compare ?? compare;
    if (typeof this.compare !== "function") throw new TypeError("PriorityQueue needs a compare function");
    /** @type {any[]} */
    this.heap = [];
    for (const value of values) this.enqueue(value);
  }

  /** @param {Iterable<any>} values @param {any} compare */
  static fromArray(values, compare) { return new this(compare, values); }

  /** @param {any} value */
  enqueue(value) {
    const { heap } = this;
    let i = heap.length;
    for (let up; i > 0 && this.compare(heap[(up = (i - 1) >> 1)], value) > 0; i = up) heap[i] = heap[up];
    heap[i] = value;
    return this;
  }

  dequeue() {
    const { heap } = this;
    const first = this.front();
    const last = heap.pop();
    if (heap.length === 0) return first;
    let i = 0;
    for (let down; (down = 2 * i + 1) < heap.length; i = down) {
      if (down + 1 < heap.length && this.compare(heap[down], heap[down + 1]) > 0) down++;
      if (!(this.compare(last, heap[down]) > 0)) break;
      heap[i] = heap[down];
    }
    heap[i] = last;
    return first;
  }

  /** Removes and returns all elements that match. @param {(element: any) => boolean} matches */
  remove(matches) {
    const entries = this.heap.sort(this.compare); // a sorted array is a heap
    const removed = entries.map((entry) => Boolean(matches(this.shown(entry))));
    this.heap = entries.filter((_, i) => !removed[i]);
    return entries.filter((_, i) => removed[i]).map((entry) => this.shown(entry));
  }

  /** @param {(element: any) => boolean} matches */
  contains(matches) { return this.heap.some((entry) => matches(this.shown(entry))); }
  /** What callers see of an entry of the heap. @param {any} entry */
  shown(entry) { return entry; }
  /** @param {any} value */
  push(value) { return this.enqueue(value); }
  pop() { return this.dequeue(); }
  front() { return this.isEmpty() ? null : this.shown(this.heap[0]); }
  back() { return this.isEmpty() ? null : this.shown(this.heap.reduce((a, b) => (this.compare(a, b) > 0 ? a : b))); }
  size() { return this.heap.length; }
  isEmpty() { return this.heap.length === 0; }
  clear() { this.heap = []; }
  toArray() { return [...this.heap].sort(this.compare).map((entry) => this.shown(entry)); }
  [Symbol.iterator]() { return this.toArray().values(); }
}

/** @param {number} sign 1 for the lowest priority first @param {boolean} usesPairs */
function ordered(sign, usesPairs) {
  /** @type {(a: any, b: any) => number} */
  const byPriority = (a, b) => (a.priority < b.priority ? -sign : a.priority > b.priority ? sign : 0);
  return class extends PriorityQueue {
    /** @param {any} options version 6's priority function, `{priority}` or `{compare}` @param {Iterable<any>} values */
    constructor(options, values = []) {
      super(
        options?.compare
          ? (/** @type {any} */ a, /** @type {any} */ b) => options.compare(a.element, b.element)
          : byPriority,
      );
      /** @type {((element: any) => any) | undefined} */
      this.priorityOf = typeof options === "function" ? options : options?.priority;
      this.hasPairs = options ? Boolean(options.priority) : usesPairs;
      for (const value of values) this.enqueue(value);
    }

    /** @param {any} element @param {any} [priority] only in version 5 */
    enqueue(element, priority) {
      this.hasPairs ||= priority !== undefined;
      return super.enqueue({ priority: priority ?? (this.priorityOf ? this.priorityOf(element) : element), element });
    }

    /** @param {any} entry */
    shown(entry) { return this.hasPairs ? entry : entry.element; }
  };
}

/** The same heap, with the names of the library's `heap` package. */
class Heap extends PriorityQueue {
  /** @param {Iterable<any>} values @param {any} compare */
  static heapify(values, compare) { return new this(compare, values); }
  /** @param {any} value */
  insert(value) { return this.enqueue(value); }
  extractRoot() { return this.dequeue(); }
  root() { return this.front(); }
  top() { return this.front(); }
  leaf() { return this.back(); }
}

/** @param {number} sign 1 for the lowest key first */
function keyedHeap(sign) {
  return class extends Heap {
    /** @param {((value: any) => any) | null} [keyOf] @param {Iterable<any>} [values] */
    constructor(keyOf, values) {
      const key = keyOf ?? ((value) => value);
      /** @type {(a: any, b: any) => number} */
      const compare = (a, b) => (key(a) < key(b) ? -sign : key(a) > key(b) ? sign : 0);
      super(compare, values);
    }
  };
}

/** Two stacks, back to back. An empty one takes half of the other. @param {any[]} stack @param {any[]} other */
function popped(stack, other) {
  if (stack.length === 0) for (const value of other.splice(0, (other.length + 1) >> 1).reverse()) stack.push(value);
  return stack.length === 0 ? null : stack.pop();
}

class Deque {
  /** @param {Iterable<any>} values */
  constructor(values = []) {
    /** @type {any[]} */
    this.before = [];
    this.after = [...values];
  }

  /** @param {Iterable<any>} values */
  static fromArray(values) { return new this(values); }
  /** @param {any} value */
  pushFront(value) {
    this.before.push(value);
    return this;
  }
  /** @param {any} value */
  pushBack(value) {
    this.after.push(value);
    return this;
  }
  popFront() { return popped(this.before, this.after); }
  popBack() { return popped(this.after, this.before); }
  front() { return (this.before.length > 0 ? this.before.at(-1) : this.after[0]) ?? null; }
  back() { return (this.after.length > 0 ? this.after.at(-1) : this.before[0]) ?? null; }
  size() { return this.before.length + this.after.length; }
  isEmpty() { return this.size() === 0; }
  clear() { this.before.length = this.after.length = 0; }
  toArray() { return [...this.before].reverse().concat(this.after); }
  clone() { return Reflect.construct(this.constructor, [this.toArray()]); }
}

class Queue extends Deque {
  /** @param {any} value */
  enqueue(value) { return this.pushBack(value); }
  /** @param {any} value */
  push(value) { return this.pushBack(value); }
  dequeue() { return this.popFront(); }
  pop() { return this.popFront(); }
}

/** The classes, in the version that the code is written for. @param {string} bare the code without its comments */
module.exports = (bare) => {
  const usesPairs = USES_PAIRS.test(bare) || (/\.element\b/.test(bare) && !/\belement\s*[:=][^=]/.test(bare));
  return {
    PriorityQueue,
    MinPriorityQueue: ordered(1, usesPairs),
    MaxPriorityQueue: ordered(-1, usesPairs),
    Deque,
    Queue,
    Heap,
    MinHeap: keyedHeap(1),
    MaxHeap: keyedHeap(-1),
  };
};
