# Wrong: merges an account only with the first group it matches, even if it links several groups.
class Solution:
    def accounts_merge(self, accounts: list[list[str]]) -> list[list[str]]:
        parent = list(range(len(accounts)))

        def root(account: int) -> int:
            while parent[account] != account:
                parent[account] = parent[parent[account]]
                account = parent[account]
            return account

        owners: dict[str, int] = {}
        for i, account in enumerate(accounts):
            for email in account[1:]:
                owner = owners.setdefault(email, i)
                if parent[i] == i:
                    parent[i] = root(owner)
        people: dict[int, list[str]] = {}
        for email in sorted(owners):
            person = root(owners[email])
            people.setdefault(person, [accounts[owners[email]][0]]).append(email)
        return list(people.values())
