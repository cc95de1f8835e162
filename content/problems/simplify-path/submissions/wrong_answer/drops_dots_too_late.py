# Wrong: lets `..` cancel a preceding `.` instead of a directory name.
class Solution:
    def simplify_path(self, path: str) -> str:
        names = []
        for part in path.split("/"):
            if part == "..":
                if names:
                    names.pop()
            elif part:
                names.append(part)
        return "/" + "/".join(name for name in names if name != ".")
