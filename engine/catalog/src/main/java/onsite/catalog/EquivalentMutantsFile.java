package onsite.catalog;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import onsite.catalog.yaml.ErrorSink;
import onsite.catalog.yaml.YamlBinder;
import onsite.catalog.yaml.YamlLocations;
import onsite.exercise.text.HumanFormat;

/// Reads `mutants.yaml`, which a package may have.
final class EquivalentMutantsFile {
    static final String NAME = "mutants.yaml";

    private EquivalentMutantsFile() {}

    private record Entry(String line, String mutant, String reason) {
        EquivalentMutant declared(int at) {
            return new EquivalentMutant(HumanFormat.oneLine(line), HumanFormat.oneLine(mutant), reason, at);
        }
    }

    /// Returns the valid entries.
    static List<EquivalentMutant> read(String text, ErrorSink mistakes) {
        Set<List<String>> seen = new HashSet<>();
        var binder = new YamlBinder(mistakes)
                .example("line", "'the whole line of Solution.java'")
                .example("mutant", "'the line as the mutant has it'")
                .example("reason", "why no test can tell them apart")
                .check(Entry.class, (entry, at) -> check(entry, seen, at));
        return binder.readList(text, Entry.class).stream()
                .map(entry -> entry.declared(binder.lines().of(entry).line()))
                .toList();
    }

    private static void check(Entry entry, Set<List<String>> seen, YamlLocations lines) {
        EquivalentMutant declared = entry.declared(0);
        if (declared.line().equals(declared.mutant())) {
            lines.of(entry).mistake("line and mutant are the same: set mutant to what the line becomes");
        } else if (!seen.add(List.of(declared.line(), declared.mutant()))) {
            lines.of(entry).mistake("this mutant is already declared above: remove this entry");
        }
    }
}
