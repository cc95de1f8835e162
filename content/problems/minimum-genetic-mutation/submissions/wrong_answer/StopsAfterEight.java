import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

// Wrong: assumes eight letters need at most eight mutations.
class Solution {
    int minMutation(String startGene, String endGene, String[] bank) {
        Set<String> unvisited = new HashSet<>(Arrays.asList(bank));
        List<String> level = List.of(startGene);
        for (int mutations = 0; mutations <= 8; mutations++) {
            if (level.contains(endGene)) {
                return mutations;
            }
            List<String> next = new ArrayList<>();
            for (String gene : level) {
                for (int i = 0; i < gene.length(); i++) {
                    char[] letters = gene.toCharArray();
                    for (char letter : "ACGT".toCharArray()) {
                        letters[i] = letter;
                        String mutated = new String(letters);
                        if (unvisited.remove(mutated)) {
                            next.add(mutated);
                        }
                    }
                }
            }
            level = next;
        }
        return -1;
    }
}
