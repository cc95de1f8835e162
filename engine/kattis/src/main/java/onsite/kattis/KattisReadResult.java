package onsite.kattis;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.catalog.Diagnostic;

/// The result of reading a package.
///
/// @param pack empty if an error prevents judging
/// @param obstacles the errors that prevent judging
/// @param faults all errors, including format violations that don't prevent it
/// @param notes a sentence for each unsupported feature that doesn't prevent it
public record KattisReadResult(
        Optional<KattisPackage> pack, List<Diagnostic> obstacles, List<Diagnostic> faults, List<String> notes) {
    public KattisReadResult {
        obstacles = obstacles.stream().sorted().toList();
        faults = faults.stream().sorted().toList();
        notes = List.copyOf(notes);
        if (pack.isEmpty() == obstacles.isEmpty()) {
            throw new IllegalArgumentException("a package is read if and only if nothing stands in the way");
        }
    }

    /// All errors and notes, a sentence each.
    public List<String> remarks() {
        return Stream.concat(faults.stream().map(Diagnostic::toString), notes.stream())
                .toList();
    }
}
