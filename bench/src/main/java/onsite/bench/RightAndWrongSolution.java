package onsite.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.exercise.Language;

/// An accepted and a wrong solution of one problem, from the catalog.
record RightAndWrongSolution(String problem, Language language, String right, String wrong) {
    private static final long SEED = 11;

    /// Draws problems, and returns their solutions in every language.
    static List<RightAndWrongSolution> draw(Path catalog, int problems) throws IOException {
        var workload = new Workload(catalog, SEED, problems);
        List<RightAndWrongSolution> all = new ArrayList<>();
        for (String problem : workload.problems()) {
            for (Language language : Language.CORE) {
                Optional<Path> wrong = Folders.first(
                        catalog.resolve(problem + "/submissions/wrong_answer"), "." + language.extension());
                if (wrong.isPresent()) {
                    all.add(new RightAndWrongSolution(
                            problem,
                            language,
                            Files.readString(workload.file(problem, language)),
                            Files.readString(wrong.get())));
                }
            }
        }
        return all;
    }

    /// Adds a unique comment, so that no cache can help.
    String source(boolean accepted) {
        return Workload.unique(accepted ? right : wrong, language);
    }
}
