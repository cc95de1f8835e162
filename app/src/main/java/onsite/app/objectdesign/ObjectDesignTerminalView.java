package onsite.app.objectdesign;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import onsite.app.context.TerminalExercise;
import onsite.app.terminal.BadInputException;
import onsite.app.terminal.TerminalColors;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Verdict;
import onsite.objects.ObjectDesign;

/// Adapts an object design to the terminal commands.
record ObjectDesignTerminalView(ObjectDesign design) implements TerminalExercise {
    private DesignStageRef task(int stage, Language language) {
        return DesignStageRef.tasks(design)
                .get(stage - 1)
                .in(language)
                .orElseThrow(() -> new BadInputException(name() + " isn't available in " + language.label() + "."));
    }

    @Override
    public ExerciseId id() {
        return task(1, Language.JAVA).exercise();
    }

    @Override
    public String name() {
        return design.name();
    }

    @Override
    public int stages() {
        return design.stages().size();
    }

    @Override
    public Optional<Language> language() {
        return Optional.of(Language.JAVA).filter(_ -> design.languages().size() == 1);
    }

    @Override
    public Layout layout() {
        return Layout.FOLDER;
    }

    @Override
    public SortedMap<String, String> starter(Language language) {
        var files = new TreeMap<>(DesignStarterFiles.of(task(1, language)));
        files.putAll(handout(language, 1));
        return files;
    }

    @Override
    public SortedMap<String, String> handout(Language language, int number) {
        var stage = task(number, language).stage();
        var files = new TreeMap<>(stage.given());
        files.put(statement(number).toString(), "# " + stage.title() + "\n\n" + stage.statement() + "\n");
        return files;
    }

    @Override
    public Path statement(int stage) {
        return Path.of("STAGE-" + stage + ".md");
    }

    @Override
    public boolean followsUsualLines() {
        return true;
    }

    @Override
    public List<String> lines(Judgement judgement, TerminalColors paint) {
        var lines = new ArrayList<String>();
        if (judgement.verdict() != Verdict.ACCEPTED) {
            return lines;
        }
        DesignStageRef task = DesignStageRef.tasks(design).stream()
                .filter(each -> each.id().equals(judgement.exercise()))
                .findFirst()
                .orElseThrow();
        if (!task(task.number(), judgement.language()).stage().isReviewed()) {
            lines.add(paint.faint("  Onsite checked what your code does. It only reviews the design of Java code."));
        }
        task.next().ifPresent(next -> {
            lines.add("");
            lines.add("  Up next: " + next.stage().title());
            lines.add("  ./onsite start %s --lang %s --stage %d"
                    .formatted(id(), judgement.language().id(), next.number()));
        });
        return lines;
    }
}
