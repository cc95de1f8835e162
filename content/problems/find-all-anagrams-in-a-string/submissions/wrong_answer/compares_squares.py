# Wrong: compares the sums of the character codes and of their squares, which can match for
# different letters.
class Solution:
    def find_anagrams(self, s, p):
        h = lambda c: ord(c) ** 2 * 10**8 + ord(c)
        want, have, r = sum(map(h, p)), 0, []
        for i, c in enumerate(s):
            have += h(c)
            if i >= len(p): have -= h(s[i - len(p)])
            if have == want: r.append(i - len(p) + 1)
        return r
