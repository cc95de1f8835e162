package onsite.kattis;

import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.util.List;

/// Reports files that are skipped because of an invalid name. `legacy` and the draft forbid such names; 2025-09 ignores
/// those files and recommends a warning.
record FileNameCheck(PackageFolder tree, FormatVersion format, PackageDiagnostics findings) {
    private static final List<String> PLACES = List.of(
            "data",
            "include",
            "submissions",
            "input_validators",
            "input_format_validators",
            "output_validator",
            "output_validators");

    void find() throws UnusablePackageException {
        for (String place : PLACES) {
            find(place);
        }
    }

    /// Doesn't follow symlinks, so each name is visited once.
    private void find(String path) throws UnusablePackageException {
        if (!Files.isDirectory(tree.root().resolve(path), LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        for (String name : tree.names(path)) {
            String inside = path + "/" + name;
            if (PackageFolder.isAllowed(name)) {
                find(inside);
            } else {
                name(inside);
            }
        }
    }

    private void name(String path) {
        String why = "the name has characters that the format does not allow: use letters, digits, '_', '-' and '.'";
        if (format == FormatVersion.VERSION_2025_09) {
            findings.note(path + " is left out: " + why);
        } else if (holdsTests(path)) {
            findings.block(path, 0, why);
        } else {
            findings.fault(path, 0, why);
        }
    }

    private boolean holdsTests(String path) {
        boolean judged = path.startsWith("data/sample/") || path.startsWith("data/secret/");
        return judged && (path.endsWith(".in") || path.endsWith(".ans") || tree.hasFolder(path));
    }
}
