package onsite.app.objectdesign;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import onsite.app.editor.Attempt;
import onsite.app.practice.Exercises;
import onsite.app.practice.Stage;
import onsite.app.store.StoredSubmission;
import onsite.app.submissions.EditorCode;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.objects.DesignStage;
import onsite.objects.ObjectDesign;

/// One stage of a design, in one language.
record Task(ObjectDesign design, DesignStage stage) {

    /// The task that submissions with this id are for.
    static Optional<Task> of(ExerciseId id, Map<Slug, ObjectDesign> designs) {
        return Optional.ofNullable(designs.get(Stage.whole(id).slug()))
                .filter(_ -> id.is(Exercises.OBJECT))
                .map(design -> tasks(design).stream()
                        .filter(task -> task.id().equals(id))
                        .findFirst())
                .flatMap(task -> task);
    }

    static List<Task> tasks(ObjectDesign design) {
        return design.stages().stream().map(stage -> new Task(design, stage)).toList();
    }

    /// The id of submissions and drafts. For the last stage, it's the id of the whole exercise.
    ExerciseId id() {
        return new Stage(exercise(), number()).idAmong(design.stages().size());
    }

    ExerciseId exercise() {
        return new ExerciseId(Exercises.OBJECT, design.slug());
    }

    int number() {
        return stage.number();
    }

    boolean isLast() {
        return number() == design.stages().size();
    }

    /// A candidate's files with those that they were given.
    SortedMap<String, String> withGiven(Map<String, String> files) {
        SortedMap<String, String> all = new TreeMap<>(files);
        all.putAll(stage.given());
        return all;
    }

    Language language() {
        return stage.language();
    }

    /// Empty if the design doesn't exist in that language.
    Optional<Task> in(Language other) {
        return design.in(other).map(spoken -> tasks(spoken).get(number() - 1));
    }

    EditorCode code(Attempt attempt) {
        return attempt.code(number(), language(), starter(attempt));
    }

    /// A stage starts with the code that passed the one before it. If that's in another language,
    /// it starts with what was last typed in this one.
    private String starter(Attempt attempt) {
        return attempt.passed(number() - 1)
                .map(StoredSubmission::submission)
                .filter(passed -> passed.language() == language())
                .map(passed -> EditorCode.join(passed.files()))
                .or(() -> previous().flatMap(old -> attempt.typed(old.number(), language())))
                .orElseGet(() -> EditorCode.join(Starter.of(this)));
    }

    Optional<Task> previous() {
        return at(number() - 1);
    }

    Optional<Task> next() {
        return at(number() + 1);
    }

    private Optional<Task> at(int number) {
        return tasks(design).stream().filter(task -> task.number() == number).findFirst();
    }

    String path() {
        return Exercises.address(exercise());
    }

    /// Where a form of this stage posts to, such as `hints/0`.
    String address(String action) {
        return path() + "/" + action + "?stage=" + number();
    }

    /// The page of this stage, in this language.
    String editor() {
        return address()
                + (design.languages().size() > 1 ? "&language=" + language().id() : "");
    }

    /// The page of this stage.
    String address() {
        return path() + "?stage=" + number();
    }
}
