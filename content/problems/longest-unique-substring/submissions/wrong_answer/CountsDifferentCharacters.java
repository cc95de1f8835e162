// Wrong: ends up counting the distinct characters of the whole string instead of a substring.
class Solution {
    int lengthOfLongestSubstring(String s) {
        return (int) s.chars().distinct().count();
    }
}
