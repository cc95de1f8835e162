package onsite.app.exercises.levels;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import onsite.app.platform.context.StagedCliAdapter;
import onsite.catalog.LevelTask;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.runner.language.StarterCode;

/// Adapts a task with levels to the terminal commands.
record LevelsCliAdapter(ExerciseId id, String name, String stageNoun, List<String> stageTitles, LevelTask task)
        implements StagedCliAdapter {
    LevelsCliAdapter(LevelTask task) {
        this(LevelsType.id(task), task.whole().name(), "level", new LevelsEditorAdapter().stages(task), task);
    }

    @Override
    public SortedMap<String, String> starter(Language language) {
        SortedMap<String, String> files = handout(language, 1);
        files.put(language.fileName(), StarterCode.of(task.level(1).problem().signature(), language));
        return files;
    }

    @Override
    public SortedMap<String, String> handout(Language language, int stage) {
        LevelTask.Level level = task.level(stage);
        String text = "# Level %d: %s\n\n%s"
                .formatted(stage, level.title(), level.problem().statement());
        return new TreeMap<>(Map.of(statement(stage).toString(), text));
    }

    @Override
    public String carriedForward(String code, Language language, int stage) {
        return MethodStubs.of(task, stage, language).addTo(code);
    }
}
