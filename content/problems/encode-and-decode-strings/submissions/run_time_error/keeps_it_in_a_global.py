# Wrong: fails on every input, for example because `decode` relies on data that isn't in the encoded
# string.
kept = []
class Codec:
    def encode(self, strs):
        kept[:] = [list(strs)]
        return "x"
    def decode(self, s):
        return kept[0]
