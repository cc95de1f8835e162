class Solution:
    def accounts_merge(self, accounts: list[list[str]]) -> list[list[str]]:
        people: list[list[str]] = []
        for account in accounts:
            emails = set(account[1:])
            for i in reversed(range(len(people))):
                if not emails.isdisjoint(people[i][1:]):
                    emails.update(people.pop(i)[1:])
            people.append([account[0], *sorted(emails)])
        return people
