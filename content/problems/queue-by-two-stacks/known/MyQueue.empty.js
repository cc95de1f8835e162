const forOnsite = () => ({
    StackQueue: class {
        queue = new MyQueue();
        values = 0;

        enqueue(value) {
            this.queue.push(value);
            this.values++;
        }

        dequeue() {
            if (this.values === 0) return -1;
            this.values--;
            return this.queue.pop();
        }

        peek() {
            return this.values === 0 ? -1 : this.queue.peek();
        }

        size() {
            return this.values;
        }
    },
});
