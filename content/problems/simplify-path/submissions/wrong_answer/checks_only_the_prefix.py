# Wrong: moves to the parent directory for any name that starts with `..`.
class Solution:
    def simplify_path(self, path: str) -> str:
        names = []
        for part in path.split("/"):
            if part.startswith(".."):
                if names:
                    names.pop()
            elif part not in ("", "."):
                names.append(part)
        return "/" + "/".join(names)
