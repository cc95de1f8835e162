const forOnsite = (known) => ({
    cycleStart(head) {
        const start = known("detectCycle", head);
        let index = 0;
        for (; start && head !== start; head = head.next) index++;
        return start ? index : -1;
    },
});
