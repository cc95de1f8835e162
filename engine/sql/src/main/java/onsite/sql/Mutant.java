package onsite.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import onsite.runner.language.Jars;

/// A reference with one small mistake from `mutations.txt`.
///
/// @param change the changed line, which is how `mutants.yaml` names it
record Mutant(String source, String change) {
    static List<Mutant> of(String reference) {
        var mutants = new ArrayList<Mutant>();
        List<String> lines = reference.replaceAll("(?m)^ *--.*\n", "").lines().toList();
        for (String mutation :
                Jars.resource("/onsite/sql/mutations.txt").lines().skip(1).toList()) {
            String[] parts = mutation.substring(1, mutation.length() - 1).split("\\|→\\|", -1);
            for (int at = 0; at < lines.size(); at++) {
                String line = lines.get(at);
                for (MatchResult match :
                        Pattern.compile(parts[0]).matcher(line).results().toList()) {
                    String replacement = match.group().replaceFirst(parts[0], parts[1]);
                    String changed = line.substring(0, match.start()) + replacement + line.substring(match.end());
                    var copy = new ArrayList<>(lines);
                    copy.set(at, changed);
                    String change = changed.strip().length() < 2 ? "without " + line.strip() : changed.strip();
                    mutants.add(new Mutant(String.join("\n", copy).replaceAll(",\\s*\\)", ")"), change));
                }
            }
        }
        return mutants;
    }
}
