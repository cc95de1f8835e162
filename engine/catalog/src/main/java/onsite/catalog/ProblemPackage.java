package onsite.catalog;

import java.nio.file.Path;

/// A folder that holds one problem.
public final class ProblemPackage {
    private ProblemPackage() {}

    /// Reads a package from any folder, whose name is the problem's slug. Never throws on bad content.
    public static PackageReadResult read(Path dir) {
        return new PackageReader(dir, shown(dir)).read();
    }

    /// `problems/two-sum` if the folder is inside a content folder, and otherwise just its name.
    private static Path shown(Path dir) {
        Path whole = dir.toAbsolutePath().normalize();
        Path parent = whole.getParent();
        if (parent == null) {
            return whole;
        }
        boolean inContent =
                parent.getFileName() != null && parent.getFileName().toString().equals(ProblemCatalog.PROBLEMS);
        return inContent ? Path.of(ProblemCatalog.PROBLEMS).resolve(whole.getFileName()) : whole.getFileName();
    }
}
