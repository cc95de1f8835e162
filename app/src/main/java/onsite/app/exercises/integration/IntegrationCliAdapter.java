package onsite.app.exercises.integration;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import onsite.app.platform.context.StagedCliAdapter;
import onsite.app.platform.text.BadInputException;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.integration.IntegrationExercise;

/// Adapts an integration exercise to the terminal commands.
record IntegrationCliAdapter(
        ExerciseId id,
        String name,
        String stageNoun,
        List<String> stageTitles,
        Layout layout,
        IntegrationExercise exercise)
        implements StagedCliAdapter {
    IntegrationCliAdapter(IntegrationExercise exercise) {
        this(exercise.id(), exercise.about().name(), "part", exercise.titles(), Layout.PROGRAM, exercise);
    }

    @Override
    public SortedMap<String, String> starter(Language language) {
        if (!language.isCore()) {
            throw new BadInputException(name + " isn't available in " + language.label() + ".");
        }
        var files = new TreeMap<>(exercise.starter(language).files());
        files.put("API.md", exercise.api());
        files.putAll(handout(language, 1));
        return files;
    }

    @Override
    public SortedMap<String, String> handout(Language language, int stage) {
        IntegrationExercise.Part part = exercise.parts().get(stage - 1);
        String text = "# %s\n\n%s\n\nThe documentation is in API.md.\n\n## How your program runs\n\n%s"
                .formatted(part.title(), part.statement(), IntegrationExercise.HOW_IT_RUNS);
        return new TreeMap<>(Map.of(statement(stage).toString(), text));
    }
}
