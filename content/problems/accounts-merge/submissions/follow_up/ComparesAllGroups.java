import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

// Follow-up: compares each account with every earlier group.
class Solution {
    List<List<String>> accountsMerge(List<List<String>> accounts) {
        List<List<String>> people = new ArrayList<>();
        for (List<String> account : accounts) {
            Set<String> emails = new TreeSet<>(account.subList(1, account.size()));
            for (int i = people.size() - 1; i >= 0; i--) {
                if (!Collections.disjoint(emails, people.get(i))) {
                    List<String> same = people.remove(i);
                    emails.addAll(same.subList(1, same.size()));
                }
            }
            List<String> person = new ArrayList<>(List.of(account.getFirst()));
            person.addAll(emails);
            people.add(person);
        }
        return people;
    }
}
