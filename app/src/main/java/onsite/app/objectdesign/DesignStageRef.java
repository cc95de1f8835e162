package onsite.app.objectdesign;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import onsite.app.practice.ExerciseRegistry;
import onsite.app.practice.ExerciseStage;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.objects.DesignStage;
import onsite.objects.ObjectDesign;

/// One stage of a design, in one language.
record DesignStageRef(ObjectDesign design, DesignStage stage) {

    static List<DesignStageRef> tasks(ObjectDesign design) {
        return design.stages().stream()
                .map(stage -> new DesignStageRef(design, stage))
                .toList();
    }

    /// The id of submissions and drafts. For the last stage, it's the id of the whole exercise.
    ExerciseId id() {
        return new ExerciseStage(exercise(), number()).idAmong(design.stages().size());
    }

    ExerciseId exercise() {
        return new ExerciseId(ExerciseRegistry.OBJECT, design.slug());
    }

    int number() {
        return stage.number();
    }

    boolean isLast() {
        return number() == design.stages().size();
    }

    /// The candidate's files plus the provided ones.
    SortedMap<String, String> withGiven(Map<String, String> files) {
        SortedMap<String, String> all = new TreeMap<>(files);
        all.putAll(stage.given());
        return all;
    }

    Language language() {
        return stage.language();
    }

    /// Empty if the design doesn't exist in that language.
    Optional<DesignStageRef> in(Language other) {
        return design.in(other).map(spoken -> tasks(spoken).get(number() - 1));
    }

    Optional<DesignStageRef> previous() {
        return at(number() - 1);
    }

    Optional<DesignStageRef> next() {
        return at(number() + 1);
    }

    private Optional<DesignStageRef> at(int number) {
        return tasks(design).stream().filter(task -> task.number() == number).findFirst();
    }

    String path() {
        return ExerciseRegistry.address(exercise());
    }

    /// The URL of this stage's page, in this language.
    String editor() {
        return address()
                + (design.languages().size() > 1 ? "&language=" + language().id() : "");
    }

    /// The URL of this stage's page.
    String address() {
        return path() + "?stage=" + number();
    }
}
