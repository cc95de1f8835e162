# Wrong: compares whole `/`-separated segments, so it cuts off a prefix that ends inside one.
class Solution:
    def longest_common_prefix(self, strs: list[str]) -> str:
        shared = []
        for names in zip(*(key.split("/") for key in strs)):
            if len(set(names)) > 1:
                break
            shared.append(names[0])
        return "/".join(shared)
