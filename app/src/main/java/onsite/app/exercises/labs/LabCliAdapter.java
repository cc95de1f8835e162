package onsite.app.exercises.labs;

import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import onsite.app.platform.context.CliAdapter;
import onsite.app.platform.text.BadInputException;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.labs.Lab;
import onsite.labs.LabCatalog;

/// Adapts a lab to the terminal commands.
record LabCliAdapter(ExerciseId id, String name, int stages, Lab lab, Path content) implements CliAdapter {
    LabCliAdapter(Lab lab, Path content) {
        this(LabType.id(lab), lab.name(), lab.stages().size(), lab, content);
    }

    @Override
    public SortedMap<String, String> starter(Language language) {
        if (!lab.languages().contains(language)) {
            throw new BadInputException(name + " isn't available in " + language.label() + ".");
        }
        return new TreeMap<>(
                Map.of(lab.file(language), Objects.requireNonNull(lab.starters().get(language))));
    }

    @Override
    public Path statement(int stage) {
        return LabType.folder(content, lab.slug()).resolve("stage-" + stage).resolve("statement.md");
    }

    @Override
    public Optional<String> next(int passed, Language language) {
        if (passed < stages) {
            String title = lab.stages().get(passed).title();
            return Optional.of("Up next, with --stage " + (passed + 1) + ": " + title + "\n" + statement(passed + 1));
        }
        return LabCatalog.read(content).inOrder().stream()
                .dropWhile(each -> !each.slug().equals(lab.slug()))
                .skip(1)
                .findFirst()
                .map(next -> "Up next: ./onsite start " + LabType.id(next).text());
    }

    @Override
    public Optional<String> afterFailure(Judgement judgement, Supplier<Path> home) {
        return new RecentStories(home.get())
                .keep(judgement)
                .map(story -> "Try a fix on this story: ./onsite lab replay " + story + " FILE");
    }
}
