clarifications:
  - question: Do you need the subarray itself?
    answer: Just return the sum for now.
    phrasings:
      - Should I return the start and end?
      - Is the sum enough?
  - question: Can the sum overflow a 32-bit integer?
    answer: Even with the follow-up's 200,000 elements of up to 10,000, the sum is at most 2,000,000,000, which fits into 32 bits.
    phrasings:
      - Do I need a long?
      - How large can the result get?
  - question: What if several subarrays have the largest sum?
    answer: It doesn't matter, because you only return the sum.
    phrasings:
      - How should I break ties?
      - Is the best subarray unique?
  - question: Does all the data fit into memory?
    answer: You have the whole array, with 1 to 100,000 values, or up to 200,000 in the follow-up. A solution that reads it only once would work for a stream too.
    phrasings:
      - How big can it get?
      - Can it be empty?
      - Is it a stream?
hints:
  - In `[4,-6,5]`, the best sum is 5. Why doesn't it help to start at the 4?
  - Every subarray ends somewhere. What's the largest sum of a subarray that ends exactly at the current element?
  - It's either the element alone, or the element plus the best sum that ends right before it. Remember that sum, and the best one you've seen anywhere.
  - Use Kadane's algorithm. For each element, set `ending = max(num, ending + num)` and `best = max(best, ending)`. Start both with the first element.
followUps:
  - question: How would you return the subarray as well?
    answer: Remember where the current subarray started. The start changes whenever the element alone is better. When the best sum improves, save the start and the current index.
  - question: What if the array is circular, so the last element is followed by the first?
    answer: Either the best subarray doesn't wrap around, or everything it leaves out is a normal subarray. So compare the largest sum with the total minus the smallest sum. If that smallest subarray is the whole array, ignore the second option.
  - question: What if single elements change, and you need the new result after each change?
    answer: Use a segment tree. Each node stores its total, its best prefix, its best suffix, and its best subarray. You can compute these from the two children, so an update takes O(log n).
signals:
  - Tests an array that contains only negative values.
  - Says what the running value means before writing the loop.
  - Uses 64-bit sums without being told.
