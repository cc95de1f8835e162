package onsite.app.exercises.objectdesign;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import onsite.app.platform.context.StagedCliAdapter;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.text.BadInputException;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.objectdesign.DesignStage;
import onsite.objectdesign.ObjectDesign;

/// Adapts an object design to the terminal commands.
record ObjectDesignCliAdapter(ExerciseId id, String name, List<String> stageTitles, Layout layout, ObjectDesign design)
        implements StagedCliAdapter {
    static ObjectDesignCliAdapter of(ObjectDesign design) {
        var id = new ExerciseId(ExerciseRegistry.OBJECT, design.slug());
        List<String> titles = design.stages().stream().map(DesignStage::title).toList();
        return new ObjectDesignCliAdapter(id, design.name(), titles, Layout.FOLDER, design);
    }

    private DesignStage stage(int number, Language language) {
        if (!design.languages().contains(language)) {
            throw new BadInputException(name + " isn't available in " + language.label() + ".");
        }
        return ObjectDesignEditorAdapter.stage(design, number, language);
    }

    @Override
    public Optional<Language> language() {
        return design.languages().size() == 1 ? Optional.of(Language.JAVA) : Optional.empty();
    }

    @Override
    public SortedMap<String, String> starter(Language language) {
        var files = new TreeMap<>(DesignStarterFiles.of(design, stage(1, language)));
        files.putAll(handout(language, 1));
        return files;
    }

    @Override
    public SortedMap<String, String> handout(Language language, int number) {
        DesignStage stage = stage(number, language);
        var files = new TreeMap<>(stage.given());
        files.put(statement(number).toString(), "# " + stage.title() + "\n\n" + stage.statement() + "\n");
        return files;
    }
}
