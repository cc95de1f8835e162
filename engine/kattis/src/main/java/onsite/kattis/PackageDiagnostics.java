package onsite.kattis;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import onsite.catalog.Diagnostic;
import onsite.catalog.yaml.ErrorSink;
import onsite.catalog.yaml.YamlValue;

/// Collects a package's errors and notes, and tracks whether any error prevents judging.
final class PackageDiagnostics {
    private static final int FAULTS_MAX = 100;

    private final List<Diagnostic> faults = new ArrayList<>();
    private final List<Diagnostic> obstacles = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    /// Records a format violation that doesn't prevent judging.
    void fault(String file, int line, String sentence) {
        if (faults.size() < FAULTS_MAX) {
            add(faults, new Diagnostic(Path.of(file), line, sentence));
        }
    }

    void fault(YamlValue value, String file, String sentence) {
        fault(file, value.line(), sentence);
    }

    /// Records an error that prevents judging.
    void block(String file, int line, String sentence) {
        var obstacle = new Diagnostic(Path.of(file), line, sentence);
        add(obstacles, obstacle);
        add(faults, obstacle);
    }

    void block(String file, UnusablePackageException unusable) {
        block(file, 0, unusable.sentence());
    }

    /// Records an unsupported feature that doesn't affect verdicts.
    void note(String sentence) {
        add(notes, sentence);
    }

    /// The error sink for a settings file. These errors block, because judging with misread settings would be
    /// unfair.
    ErrorSink in(String file) {
        return (line, sentence) -> block(file, line, sentence);
    }

    /// Skips duplicates, because a file may be read twice.
    private static <T> void add(List<T> list, T each) {
        if (!list.contains(each)) {
            list.add(each);
        }
    }

    boolean isBlocked() {
        return !obstacles.isEmpty();
    }

    /// The errors that prevent judging.
    List<Diagnostic> obstacles() {
        return obstacles;
    }

    List<Diagnostic> faults() {
        return faults;
    }

    List<String> notes() {
        return notes;
    }
}
