PAIRS = {"CM": "DCCCC", "CD": "CCCC", "XC": "LXXXX", "XL": "XXXX", "IX": "VIIII", "IV": "IIII"}
SYMBOLS = {"M": "DD", "D": "CCCCC", "C": "LL", "L": "XXXXX", "X": "VV", "V": "IIIII"}


class Solution:
    def roman_to_int(self, s: str) -> int:
        for pair, expanded in PAIRS.items():
            s = s.replace(pair, expanded)
        for symbol, expanded in SYMBOLS.items():
            s = s.replace(symbol, expanded)
        return len(s)
