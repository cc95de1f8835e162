# Wrong: drops empty lists that are nested inside another list.
class Solution:
    def deserialize(self, s: str) -> NestedInteger:
        position = 0

        def parse() -> NestedInteger:
            nonlocal position
            start = position
            position += 1
            if s[start] != "[":
                while position < len(s) and s[position].isdigit():
                    position += 1
                return NestedInteger(int(s[start:position]))
            result = NestedInteger()
            while s[position] != "]":
                element = parse()
                if element.is_integer() or element.get_list():
                    result.add(element)
                if s[position] == ",":
                    position += 1
            position += 1
            return result

        return parse()
