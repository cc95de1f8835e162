package onsite.catalog;

import java.nio.file.Path;
import java.util.List;
import onsite.catalog.file.UnreadableFileException;
import onsite.catalog.file.UntrustedFolder;

/// A mutation of the reference solution that no test can distinguish from the original, as declared in a package's
/// `mutants.yaml`. It identifies the code by its text, so that it survives edits elsewhere.
///
/// @param line the original line, trimmed; several lines that change together are joined by one space
/// @param mutant the mutated line
/// @param reason why no test can tell them apart
/// @param at the entry's 1-based line in `mutants.yaml`
public record EquivalentMutant(String line, String mutant, String reason, int at) {

    /// A package's declared mutants, in order; empty if it has no such file. Skips entries that
    /// [ProblemPackage#read(Path)] reports as invalid.
    ///
    /// @param dir the package's folder
    public static List<EquivalentMutant> list(Path dir) {
        try {
            UntrustedFolder folder = UntrustedFolder.open(dir);
            return folder.has(EquivalentMutantsFile.NAME)
                    ? EquivalentMutantsFile.read(
                            folder.read(EquivalentMutantsFile.NAME),
                            new Diagnostics().in(dir.resolve(EquivalentMutantsFile.NAME)))
                    : List.of();
        } catch (UnreadableFileException e) {
            return List.of();
        }
    }
}
