# Wrong: crashes on a service that makes no calls or receives none.
class Solution:
    def cyclic_groups(self, services: int, calls: list[list[int]]) -> list[list[int]]:
        callees: dict[int, list[int]] = {}
        callers: dict[int, list[int]] = {}
        for caller, callee in calls:
            callees.setdefault(caller, []).append(callee)
            callers.setdefault(callee, []).append(caller)
        seen: set[int] = set()
        closed = []

        def close(service: int) -> None:
            seen.add(service)
            for callee in callees[service]:
                if callee not in seen:
                    close(callee)
            closed.append(service)

        for service in range(services):
            if service not in seen:
                close(service)
        groups = []
        for service in reversed(closed):
            if service in seen:
                group = [service]
                seen.remove(service)
                for member in group:
                    for caller in callers[member]:
                        if caller in seen:
                            seen.remove(caller)
                            group.append(caller)
                if len(group) > 1:
                    groups.append(sorted(group))
        return sorted(groups)
