package onsite.app.group.teaching;

import io.javalin.http.Context;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.app.group.people.Classroom;
import onsite.app.platform.html.Form;
import onsite.app.platform.problemlists.CuratedProblemList;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.ExercisesOfType;
import onsite.app.platform.registry.Lesson;
import onsite.app.platform.registry.LessonCatalog;
import onsite.app.platform.registry.PracticeMenuPlacement;
import onsite.app.platform.schedule.Assignment;
import onsite.app.platform.web.FormParams;
import onsite.career.typed.InputParser;
import onsite.coach.plan.InterviewTargetValidator;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Slug;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Level;

/// The form with which a teacher creates an assignment, and its validation.
public final class AssignmentForm extends Form {
    public static final int TITLE_MAX = 80;
    private static final int DAYS_MAX = 366;
    private static final List<String> FIELDS =
            List.of("title", "due", "company", "level", "hours", "list", "seed", "class");

    /// The assignment type. Its `word` is part of the form's URL.
    public enum Type {
        LIST("list", "Assign exercises"),
        PLAN("plan", "Assign a plan"),
        LOOP("loop", "Assign a mock loop");

        public final String word;
        public final String title;

        Type(String word, String title) {
            this.word = word;
            this.title = title;
        }
    }

    /// The form's options.
    record Offer(
            ExerciseRegistry exercises,
            LessonCatalog lessons,
            List<Company> companies,
            List<CuratedProblemList> lists,
            List<Classroom> classrooms) {}

    /// @param chapters with their exercises, in learning order
    public record Choice(String name, Map<String, List<ExerciseInfo>> chapters, int chosen) {}

    private final Type type;
    private final Offer offer;
    private final Set<String> checked;

    AssignmentForm(Type type, Offer offer, Map<String, String> values, List<String> checked) {
        super(values);
        this.type = type;
        this.offer = offer;
        this.checked = new LinkedHashSet<>(checked);
    }

    static AssignmentForm typed(Type type, Offer offer, Context context) {
        return new AssignmentForm(type, offer, FormParams.typed(context, FIELDS, 200), context.formParams("exercise"));
    }

    public Type type() {
        return type;
    }

    public List<Company> companies() {
        return offer.companies();
    }

    public List<CuratedProblemList> lists() {
        return offer.lists();
    }

    public List<Classroom> classrooms() {
        return offer.classrooms();
    }

    /// The number of the chosen class; empty for the whole group, or if validation fails.
    Optional<Long> classroom() {
        return read(
                "class",
                text -> classrooms().stream()
                        .map(Classroom::n)
                        .filter(n -> n.toString().equals(text))
                        .findFirst(),
                "This class doesn't exist anymore. Choose another.");
    }

    public boolean isChecked(ExerciseInfo exercise) {
        return checked.contains(exercise.id().text());
    }

    public boolean isChecked(Lesson lesson) {
        return checked.contains(lesson.id().text());
    }

    /// By chapter, with the worked designs last.
    public Map<String, List<Lesson>> lessons() {
        return offer.lessons().byChapter();
    }

    public boolean hasCheckedLesson() {
        return allLessons().anyMatch(this::isChecked);
    }

    private Stream<Lesson> allLessons() {
        return lessons().values().stream().flatMap(List::stream);
    }

    /// Excludes cards, which have their own schedule, and users' own exercises, which are private.
    private List<ExerciseInfo> assignable() {
        return offer.exercises()
                .ours()
                .filter(each -> !each.id().is(ExerciseId.CARD))
                .toList();
    }

    public List<Choice> types() {
        List<ExerciseInfo> assignable = assignable();
        return offer.exercises().types().stream()
                .sorted(Comparator.comparingInt(
                        collection -> collection.listing().place()))
                .map(collection -> choice(collection, assignable))
                .filter(choice -> !choice.chapters().isEmpty())
                .toList();
    }

    private Choice choice(ExercisesOfType collection, List<ExerciseInfo> assignable) {
        PracticeMenuPlacement listing = collection.listing();
        List<ExerciseInfo> all = assignable.stream()
                .filter(each -> each.id().is(collection.kind()))
                .sorted(listing.order())
                .toList();
        Map<String, List<ExerciseInfo>> chapters = new LinkedHashMap<>();
        listing.chapters().forEach(name -> chapters.put(name, new ArrayList<>()));
        all.forEach(each -> chapters.computeIfAbsent(listing.chapter().apply(each), _ -> new ArrayList<>())
                .add(each));
        chapters.values().removeIf(List::isEmpty);
        return new Choice(collection.name(), chapters, (int)
                all.stream().filter(this::isChecked).count());
    }

    /// Parses the field `due`. Empty if validation fails.
    static Optional<LocalDate> due(Form form, LocalDate today, boolean ofPlan) {
        form.require("due", "Enter a due date, such as Friday or Mar 12.");
        Optional<LocalDate> due = form.read("due", text -> InputParser.date(text, today));
        if (due.filter(day -> day.isBefore(today)).isPresent()) {
            form.complain("due", due.get() + " is in the past. Choose a later date.");
        } else if (due.filter(today::equals).isPresent() && ofPlan) {
            form.complain("due", "A plan needs at least one day. Choose a later date.");
        } else if (due.filter(day -> day.isAfter(today.plusDays(DAYS_MAX))).isPresent()) {
            form.complain("due", due.get() + " is more than a year away. Choose an earlier date.");
        }
        return form.complaint("due").isEmpty() ? due : Optional.empty();
    }

    /// The typed title, or else a default.
    String title() {
        if (value("title").length() > TITLE_MAX) {
            complain("title", "A title can have up to " + TITLE_MAX + " characters.");
        } else if (value("title").chars().anyMatch(Character::isISOControl)) {
            complain("title", "A title must be one line of plain text.");
        }
        return has("title")
                ? value("title")
                : switch (type) {
                    case LIST ->
                        checked.isEmpty() ? list().map(CuratedProblemList::name).orElse("Exercises") : "Exercises";
                    case PLAN -> "Study plan";
                    case LOOP -> "Mock interview";
                };
    }

    /// Parses the task. The result is only valid if the form has no errors afterward.
    Optional<Assignment.Task> task() {
        return switch (type) {
            case LIST -> Optional.of(exercises());
            case PLAN -> plan();
            case LOOP -> loop();
        };
    }

    private Assignment.Task exercises() {
        Map<String, ExerciseId> known = new LinkedHashMap<>();
        assignable().forEach(each -> known.put(each.id().text(), each.id()));
        allLessons().forEach(each -> known.put(each.id().text(), each.id()));
        Set<ExerciseId> ids = new LinkedHashSet<>(listed());
        for (String text : checked) {
            ExerciseId id = known.get(text);
            if (id == null) {
                complain("list", "One of the exercises no longer exists. Check your choices.");
            } else {
                ids.add(id);
            }
        }
        if (ids.isEmpty()) {
            complain("list", "Choose a list, or check exercises below.");
        }
        return new Assignment.ExerciseList(ids.stream()
                .sorted(Comparator.comparingInt(AssignmentForm::place))
                .toList());
    }

    /// A lesson prepares for the exercises, and a worked design would give its interview away.
    private static int place(ExerciseId id) {
        return switch (id.kind()) {
            case Lesson.KIND -> 0;
            case Lesson.WORKED -> 2;
            default -> 1;
        };
    }

    private Optional<Assignment.Task> plan() {
        require("hours", "Enter the hours per day, such as 2 or 1.5.");
        Optional<Integer> minutes = read("hours", text -> InputParser.duration(text, ChronoUnit.HOURS))
                .map(time -> (int) Math.min(time.toMinutes(), Integer.MAX_VALUE));
        minutes.flatMap(InterviewTargetValidator::ofTime).ifPresent(sentence -> complain("hours", sentence));
        Optional<Slug> company = company();
        Optional<String> list = list().map(CuratedProblemList::id);
        return level().flatMap(level -> minutes.map(each -> new Assignment.Plan(company, level, each, list, listed())));
    }

    private Optional<Assignment.Task> loop() {
        require("company", "Choose a company.");
        Optional<Slug> company = company();
        if (!value("seed").matches("\\d{1,18}")) {
            complain("company", "This form is incomplete. Open it again.");
            return Optional.empty();
        }
        long seed = Long.parseLong(value("seed"));
        return level().flatMap(level -> company.map(slug -> new Assignment.Loop(slug, level, seed)));
    }

    private Optional<Slug> company() {
        return read(
                "company",
                text -> companies().stream()
                        .map(Company::slug)
                        .filter(slug -> slug.text().equals(text))
                        .findFirst(),
                "Onsite doesn't know this company. Choose another.");
    }

    private Optional<Level> level() {
        String sentence = "Choose " + Level.IDS + ".";
        require("level", sentence);
        return read("level", Level::of, sentence);
    }

    private Optional<CuratedProblemList> list() {
        return read(
                "list",
                text -> lists().stream().filter(each -> each.id().equals(text)).findFirst(),
                "Onsite doesn't know this list. Choose another.");
    }

    /// The problems of the chosen list, in learning order.
    private List<ExerciseId> listed() {
        return list().stream()
                .flatMap(list -> types().stream()
                        .flatMap(ofType -> ofType.chapters().values().stream())
                        .flatMap(List::stream)
                        .filter(list::has))
                .map(ExerciseInfo::id)
                .toList();
    }
}
