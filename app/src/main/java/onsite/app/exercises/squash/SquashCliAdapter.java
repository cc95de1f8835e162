package onsite.app.exercises.squash;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import onsite.app.platform.context.CliAdapter;
import onsite.codebase.squash.BugSquash;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;

/// Adapts a bug squash to the terminal commands.
record SquashCliAdapter(ExerciseId id, String name, Layout layout, BugSquash squash) implements CliAdapter {
    private static final String REPORT = "REPORT.md";

    SquashCliAdapter(BugSquash squash) {
        this(squash.id(), squash.about().name(), Layout.PROGRAM, squash);
    }

    @Override
    public Optional<Language> language() {
        return Optional.of(squash.about().language());
    }

    @Override
    public Set<String> extraFiles() {
        return Set.of(BugSquash.TESTS);
    }

    @Override
    public SortedMap<String, String> starter(Language language) {
        var files = new TreeMap<>(squash.starter());
        files.put("README.md", squash.readme());
        files.put(REPORT, "# " + name + "\n\n" + squash.report());
        return files;
    }

    @Override
    public Path statement(int stage) {
        return Path.of(REPORT);
    }
}
