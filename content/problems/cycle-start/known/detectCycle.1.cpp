struct ForOnsite {
    int cycleStart(ListNode* head) {
        ListNode* start = Solution().detectCycle(head);
        if (!start) return -1;
        int index = 0;
        for (; head != start; head = head->next) index++;
        return index;
    }
};
