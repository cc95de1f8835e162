package onsite.app.interview.tutor;

import io.javalin.http.Context;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.Feature;
import onsite.app.platform.context.PracticeCode;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.Lesson;
import onsite.app.platform.registry.LessonCatalog;
import onsite.app.platform.roundkinds.InterviewScript;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.exercise.text.HumanFormat;
import onsite.interviewer.Brief;

/// An exercise or a lesson, as the tutor sees it.
///
/// @param brief the interviewer's, if the exercise is solved in the editor
/// @param isFree whether it has no solution to give away, like a lesson
record TutorTopic(
        ExerciseId id, String name, String statement, Optional<Brief> brief, PracticeCode work, boolean isFree) {
    private static final int PAGE_CHARACTERS_MAX = 30_000;

    /// Finds the topic in a request's path.
    ///
    /// @throws RefusalException if there is none, or a mock round is open
    static TutorTopic of(AppContext app, List<Feature> features, UserContext user, Context request) {
        ExerciseId id = id(request.pathParam("topic"));
        if (user.practice().rounds().isAnyOpen(app.now()) || user.withholdsAnswer(id)) {
            throw Refusals.conflict(
                    "No tutor", "The tutor is off until your mock round is over. You can finish it on the Mock page.");
        }
        // The page has what the candidate can see, such as a debrief, and nothing that's still hidden.
        String page = HumanFormat.truncate(FormParams.field(request, "page"), PAGE_CHARACTERS_MAX);
        Optional<Lesson> lesson = LessonCatalog.of(app.content()).find(id);
        if (lesson.isPresent()) {
            boolean isOpen = id.is(Lesson.KIND)
                    || (user.lessons().hasOpened(lesson.get())
                            && !user.withholdsAnswer(new ExerciseId(ExerciseRegistry.SYSTEM_DESIGN, id.slug())));
            String text = page.isBlank() && isOpen ? lesson.get().markdown() : page;
            return new TutorTopic(id, lesson.get().title(), text, Optional.empty(), PracticeCode.NONE, true);
        }
        ExerciseInfo exercise = user.exercises().find(id).orElseThrow(TutorTopic::unknown);
        Optional<PracticeCode> work = features.stream()
                .flatMap(feature -> feature.practiceCode(app, request, exercise).stream())
                .findFirst();
        Language language =
                work.flatMap(PracticeCode::code).map(Submission::language).orElse(Language.JAVA);
        Optional<Brief> brief = work.flatMap(code -> script(features, id)
                .flatMap(script -> script.brief(
                        id,
                        code.stage(),
                        language,
                        app.content().with(user.problems().find(id)))));
        String statement = user.problems()
                .find(id)
                .map(Problem::statement)
                .or(() -> brief.map(Brief::statement))
                .orElse(page.isBlank() ? exercise.text() : page);
        boolean isFree = id.is(ExerciseId.CARD) || id.is(ExerciseId.STORY) || id.is(ExerciseId.OWN);
        return new TutorTopic(id, exercise.name(), statement, brief, work.orElse(PracticeCode.NONE), isFree);
    }

    private static Optional<InterviewScript> script(List<Feature> features, ExerciseId id) {
        return Feature.roundKinds(features).all().stream()
                .filter(kind -> id.is(kind.exerciseKind()))
                .flatMap(kind -> kind.script().stream())
                .findFirst();
    }

    private static ExerciseId id(String text) {
        try {
            return ExerciseId.of(text);
        } catch (IllegalArgumentException _) {
            throw unknown();
        }
    }

    private static RefusalException unknown() {
        return Refusals.notFound(
                "No such exercise",
                "Onsite has no exercise or lesson with this id. Ids look like two-sum or lesson:hashing.");
    }
}
