class Solution:
    def simplify_path(self, path: str) -> str:
        text = path + "/"
        while "//" in text or "/./" in text:
            text = text.replace("//", "/").replace("/./", "/")
        while "/../" in text:
            before, after = text.split("/../", 1)
            parent = before.rpartition("/")[0]
            text = parent + "/" + after
        return text[:-1] or "/"
