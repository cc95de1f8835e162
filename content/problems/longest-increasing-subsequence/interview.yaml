clarifications:
  - question: Do equal values count as increasing?
    answer: Values may repeat, but each element of the subsequence has to be strictly larger than the one before it.
    phrasings:
      - Is it strictly increasing or non-decreasing?
      - Can I include duplicates?
  - question: Do the elements have to be adjacent?
    answer: They can be anywhere in the array, as long as you keep their order.
    phrasings:
      - Is it a subarray or a subsequence?
      - Can I skip elements?
  - question: Do you want the subsequence itself or just its length?
    answer: Just the length.
    phrasings:
      - Should I return the elements?
      - What if there are several of the same length?
  - question: What range are the values in?
    answer: There are 1 to 2,500 values between -10,000 and 10,000. As a follow-up, there may be 200,000 values of up to a billion.
    phrasings:
      - Are there negative numbers?
      - How big can it get?
      - Can it be empty?
hints:
  - Suppose you only know the longest increasing subsequence that ends at each earlier element. How do you get the one that ends at the current element?
  - That takes O(n²) time, because you look at all earlier elements. Now take two subsequences of length 3, one ending in 40 and one in 80. Which one would you rather extend?
  - For each length, remember only the smallest last element. In which order are these values, and how can you use that?
  - They're sorted, so use binary search. Each new value replaces the first one that's at least as large, or extends the list if there's none. This technique comes from patience sorting.
followUps:
  - question: How do you return the subsequence itself?
    answer: Also store the index of the smallest last element for each length. For every element, remember its predecessor, which is the last element of the next shorter subsequence at that moment. Then walk back from the end of the longest one.
  - question: What if equal values are allowed?
    answer: Replace the first value that's strictly larger than the new one. In Python, use `bisect_right` instead of `bisect_left`.
  - question: How many longest increasing subsequences are there?
    answer: For each element, store the length and the number of subsequences that end there. To combine them quickly, use a Fenwick tree over the ranks of the values, which takes O(n log n) time.
signals:
  - Explains why the list of last elements is always sorted.
  - Clarifies whether equal values count.
  - Knows that this list isn't itself a subsequence of the input.
