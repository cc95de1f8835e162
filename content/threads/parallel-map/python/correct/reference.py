from concurrent.futures import ThreadPoolExecutor


class ParallelMap:
    def apply(self, items: list, work) -> list:
        with ThreadPoolExecutor(max(1, len(items))) as pool:
            return list(pool.map(work, items))
