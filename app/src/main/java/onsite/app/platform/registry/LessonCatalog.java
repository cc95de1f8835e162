package onsite.app.platform.registry;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.catalog.Diagnostic;
import onsite.catalog.Diagnostics;
import onsite.catalog.file.UnreadableFileException;
import onsite.catalog.file.UntrustedFolder;
import onsite.catalog.guide.Roadmap;
import onsite.catalog.snapshot.LoadedContent;
import onsite.catalog.yaml.YamlBinder;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Slug;

/// The lessons and worked designs of a content folder.
///
/// @param lessons in the order of their chapters; unlisted ones come last
public record LessonCatalog(
        List<Chapter> chapters,
        List<Lesson> lessons,
        List<Lesson> worked,
        Curriculum curriculum,
        List<Diagnostic> diagnostics) {
    public static final String FOLDER = "lessons";

    private static final String CHAPTERS = "chapters.yaml";
    private static final String PATHS = "paths.yaml";
    private static final String DESIGNS = "designs";
    private static final String WORKED = "worked.md";
    private static final Pattern LINK = Pattern.compile("]\\(/([a-z]+)/([a-z0-9]+(?:-[a-z0-9]+)*)[?#)]");
    private static final LazyContent<LessonCatalog> LATEST = new LazyContent<>(LessonCatalog::read);

    public record Chapter(String name, List<Slug> lessons) {}

    public static LessonCatalog of(LoadedContent content) {
        return LATEST.of(content);
    }

    public Optional<Lesson> find(ExerciseId id) {
        return Stream.concat(lessons.stream(), worked.stream())
                .filter(each -> each.id().equals(id))
                .findFirst();
    }

    /// Extends [ExerciseRegistry#finder] to lessons and worked designs, which teachers can assign, too.
    public Function<ExerciseId, Optional<ExerciseInfo>> finder(ExerciseRegistry exercises) {
        Function<ExerciseId, Optional<ExerciseInfo>> others = exercises.finder();
        Map<ExerciseId, Optional<ExerciseInfo>> asked = new HashMap<>();
        return id ->
                Lesson.isLesson(id) ? asked.computeIfAbsent(id, _ -> find(id).map(Lesson::info)) : others.apply(id);
    }

    /// The lessons by the name of their chapter, then the worked designs.
    public SequencedMap<String, List<Lesson>> byChapter() {
        var all = new LinkedHashMap<String, List<Lesson>>();
        for (Lesson lesson : lessons) {
            String name = chapters.stream()
                    .filter(chapter -> chapter.lessons().contains(lesson.id().slug()))
                    .map(Chapter::name)
                    .findFirst()
                    .orElse("More lessons");
            all.computeIfAbsent(name, _ -> new ArrayList<>()).add(lesson);
        }
        if (!worked.isEmpty()) {
            all.put("Worked designs", worked);
        }
        return all;
    }

    /// In learning order.
    public List<LearningPath> paths() {
        return curriculum.paths();
    }

    /// The worked design of a system design interview.
    public Optional<Lesson> worked(Slug design) {
        return find(new ExerciseId(Lesson.WORKED, design));
    }

    private static LessonCatalog read(LoadedContent content) {
        var diagnostics = new Diagnostics();
        List<Chapter> chapters = List.of();
        List<Curriculum.Settings> paths = List.of();
        List<Lesson> lessons = new ArrayList<>();
        List<Lesson> worked = new ArrayList<>();
        Path reading = Path.of(FOLDER);
        try {
            UntrustedFolder root = UntrustedFolder.open(content.root());
            for (String name : names(root, FOLDER)) {
                reading = Path.of(FOLDER, name);
                String slug = name.replaceFirst("\\.md$", "");
                if (name.equals(CHAPTERS)) {
                    chapters = new YamlBinder(diagnostics.in(reading))
                            .readList(root.read(reading.toString()), Chapter.class);
                } else if (name.equals(PATHS)) {
                    paths = new YamlBinder(diagnostics.in(reading))
                            .readList(root.read(reading.toString()), Curriculum.Settings.class);
                } else if (Slug.isSlug(slug) && !slug.equals(name)) {
                    lessons.add(lesson(new ExerciseId(Lesson.KIND, new Slug(slug)), reading, root, content));
                }
            }
            for (String name : names(root, DESIGNS)) {
                reading = Path.of(DESIGNS, name, WORKED);
                if (Slug.isSlug(name) && root.has(reading.toString())) {
                    worked.add(lesson(new ExerciseId(Lesson.WORKED, new Slug(name)), reading, root, content));
                }
            }
        } catch (UnreadableFileException e) {
            diagnostics.add(reading, e);
        }
        List<Slug> order =
                chapters.stream().flatMap(each -> each.lessons().stream()).toList();
        lessons.sort(Comparator.comparingInt(
                each -> Math.floorMod(order.indexOf(each.id().slug()), order.size() + 1)));
        return new LessonCatalog(
                chapters, lessons, worked, new Curriculum(lessons, paths, roadmap(content)), diagnostics.all());
    }

    private static List<Roadmap.Topic> roadmap(LoadedContent content) {
        return content.catalog().guide().roadmap().map(Roadmap::topics).orElse(List.of());
    }

    private static List<String> names(UntrustedFolder root, String folder) throws UnreadableFileException {
        return root.isFolder(folder) ? root.folder(folder).names() : List.of();
    }

    private static Lesson lesson(ExerciseId id, Path file, UntrustedFolder root, LoadedContent content)
            throws UnreadableFileException {
        String markdown = root.read(file.toString());
        int section = markdown.lastIndexOf("\n## Practice");
        List<ExerciseId> practice = LINK.matcher(section < 0 ? "" : markdown.substring(section))
                .results()
                .map(link -> new ExerciseId(kind(link.group(1)), new Slug(link.group(2))))
                .filter(each -> !each.is(Lesson.KIND))
                .toList();
        Set<ExerciseId> exercises = new HashSet<>(practice);
        roadmap(content).stream()
                .filter(topic -> topic.id().equals(id.slug().text()))
                .forEach(topic -> topic.problems().forEach(slug -> exercises.add(ExerciseId.problem(slug))));
        Lesson.examples(markdown).forEach(exercises::remove);
        return new Lesson(id, file.toString(), markdown, practice, exercises);
    }

    /// The type of exercise whose pages start with this word.
    private static String kind(String word) {
        return switch (word) {
            case "problems" -> ExerciseId.PROBLEM;
            case "questions" -> ExerciseId.QUESTION;
            default -> word;
        };
    }
}
