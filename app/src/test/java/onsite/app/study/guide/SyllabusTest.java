package onsite.app.study.guide;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.app.FeatureRegistry;
import onsite.app.TestContent;
import onsite.app.platform.context.Feature;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.Lesson;
import onsite.app.platform.registry.LessonCatalog;
import onsite.app.platform.store.Store;
import onsite.catalog.guide.GuideCoverage;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Generates `docs/syllabus.md` from `content/guide-coverage.yaml`, and checks that everything in it exists.
@Tag("slow")
class SyllabusTest {
    private static final Path ROOT = Path.of("..");
    private static final Pattern TITLE = Pattern.compile("(?m)^(?:# |name: )(.+)");
    private static final String HEAD = """
            # Syllabus

            Every topic that Onsite covers, with where to learn it and where to practice it. To open a lesson or an exercise in Onsite, press `/` and type its name.

            <!-- Generated from content/guide-coverage.yaml by SyllabusTest. -->
            """;

    private final LoadedContent content = TestContent.all();
    private final LessonCatalog lessons = LessonCatalog.of(content);
    private final GuideCoverage coverage = content.catalog().guide().coverage().orElseThrow();

    @Test
    void thePageIsUpToDate(@TempDir Path folder) throws IOException {
        String page;
        try (Store store = Store.open(folder.resolve("onsite.db"))) {
            page = page(Feature.exercises(FeatureRegistry.ALL, content, store.journal()));
        }
        Files.writeString(Path.of("target/syllabus.md"), page);

        assertThat(ROOT.resolve("docs/syllabus.md"))
                .as("Replace it with app/target/syllabus.md")
                .hasContent(page);
        assertThat(page.replace("guide-coverage", "")).doesNotContainIgnoringCase("the guide");
    }

    @Test
    void itHasEveryChapterAndEveryLesson() {
        assertThat(coverage.sections().stream()
                        .map(GuideCoverage.Section::chapter)
                        .distinct())
                .hasSize(17);
        assertThat(coverage.sections().stream()
                        .flatMap(section -> section.items().stream())
                        .flatMap(item -> item.learn().stream()))
                .containsAll(
                        lessons.lessons().stream().map(each -> each.id().text()).toList());
    }

    private String page(ExerciseRegistry exercises) throws IOException {
        var page = new StringBuilder(HEAD);
        String chapter = "";
        for (GuideCoverage.Section section : coverage.sections()) {
            if (!section.chapter().equals(chapter)) {
                chapter = section.chapter();
                page.append("\n## " + chapter + "\n");
            }
            page.append("\n| " + section.name() + " | learn | practice |\n|---|---|---|\n");
            for (GuideCoverage.Item item : section.items()) {
                List<String> practice = Stream.concat(
                                item.problems().stream()
                                        .map(slug -> ExerciseId.problem(slug).text()),
                                item.practice().stream())
                        .toList();
                assertThat(item.learn().size() + practice.size())
                        .as(item.name())
                        .isPositive();
                page.append("| %s | %s | %s |\n"
                        .formatted(item.name(), cell(item.learn(), exercises), cell(practice, exercises)));
            }
        }
        return page.toString();
    }

    private String cell(List<String> places, ExerciseRegistry exercises) throws IOException {
        List<String> names = new ArrayList<>();
        for (String place : places) {
            names.add(place.contains("/") ? file(place) : exercise(ExerciseId.of(place), exercises));
        }
        return String.join("; ", names);
    }

    private static String file(String path) throws IOException {
        String title = TITLE.matcher(Files.readString(ROOT.resolve(path)))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        return link((path.startsWith("content/cards/") ? "Cards: " : "") + title, path);
    }

    private String exercise(ExerciseId id, ExerciseRegistry exercises) {
        if (Lesson.isLesson(id)) {
            Lesson lesson = lessons.find(id).orElseThrow(() -> new AssertionError("There's no " + id));
            return link(lesson.info().name(), "content/" + lesson.file());
        }
        ExerciseInfo exercise = exercises.find(id).orElseThrow(() -> new AssertionError("There's no " + id));
        return id.is(ExerciseId.PROBLEM) ? exercise.name() : exercise.name() + " (" + exercises.label(exercise) + ")";
    }

    private static String link(String text, String path) {
        return "[%s](%s)".formatted(text, path.startsWith("docs/") ? path.substring("docs/".length()) : "../" + path);
    }
}
