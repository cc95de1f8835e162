# Wrong: uses `~` as the separator, although the strings can contain it.
class Codec:
    def encode(self, strs):
        return ''.join(s + '~' for s in strs)
    def decode(self, s):
        return s.split('~')[:-1]
