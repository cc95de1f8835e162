package onsite.app.career.stories;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import onsite.app.platform.answers.StoryEntries;
import onsite.app.platform.answers.StoryExampleView;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.Routes;
import onsite.career.story.Story;
import onsite.career.story.StorySection;
import onsite.career.story.StoryTopicCoverage.Topic;
import onsite.catalog.interview.StoryExample;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.interview.Question;

/// Routes for listing and editing behavioral stories.
record StoryPages(AppContext app) implements Routes {
    private static final String PATH = "/stories";
    private static final int TITLE_MAX = 80;
    private static final int TEXT_MAX = 10_000;
    private static final int ANSWERS_MAX = 30;

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, app.withUser(this::list));
        routes.get(PATH + "/new", app.withUser(this::begin));
        routes.get(PATH + "/examples/{example}", this::example);
        routes.get(PATH + "/{id}", app.withUser(this::edit));
        routes.post(PATH + "/{id}", app.withUser(this::save));
        routes.post(PATH + "/{id}/remove", app.withUser(this::remove));
        routes.post(PATH + "/{id}/restore", app.withUser(this::restore));
    }

    private void list(UserContext user, Context context) {
        StoriesView view = new StoriesViewBuilder(app, user)
                .build(FormParams.query(context, "open"), FormParams.query(context, "removed"));
        app.show(context, "career/stories/stories", "Stories", Section.PRACTICE, view);
    }

    private void example(Context context) {
        StoryExample story = app.interview().examples().stream()
                .filter(each -> each.id().text().equals(context.pathParam("example")))
                .findFirst()
                .orElseThrow(() -> Refusals.notFound("No such example", "The Stories page lists all examples."));
        app.show(context, "career/stories/example", story.name(), Section.PRACTICE, new StoryExampleView(story));
    }

    /// The list, with this story open.
    static String address(String id) {
        return PATH + "?open=" + id + "#story";
    }

    /// The new story gets its id now, so that saving it twice doesn't create two.
    private void begin(UserContext user, Context context) {
        StoryTopics topics = StoryTopics.of(app.interview(), user);
        Optional<Question> question = FormParams.query(context, "question").flatMap(topics::question);
        var answers = topics.all().stream()
                .map(Topic::id)
                .filter(id -> question.filter(asked ->
                                asked.slug().text().equals(id) || asked.theme().equals(id))
                        .isPresent())
                .collect(Collectors.toCollection(TreeSet::new));
        question.ifPresent(asked -> answers.add(asked.slug().text()));
        show(user, context, app.newId().text(), new Story("", Map.of(), "", answers), question, Map.of());
    }

    private void edit(UserContext user, Context context) {
        JournalEntry<Story> saved = saved(user, context);
        show(user, context, saved.id(), saved.body(), Optional.empty(), Map.of());
    }

    private void show(
            UserContext user,
            Context context,
            String id,
            Story story,
            Optional<Question> question,
            Map<String, String> errors) {
        List<StoryTopics.Group> groups = StoryTopics.of(app.interview(), user).groups();
        var others = new TreeSet<>(story.answers());
        groups.forEach(group -> group.topics().forEach(topic -> others.remove(topic.id())));
        Optional<JournalEntry<Story>> saved = stories(user).find(id);
        boolean isNew = saved.isEmpty();
        var view = new StoryEditorView(
                id,
                isNew ? "new." + question.map(each -> each.slug().text()).orElse("") : id,
                isNew,
                FormParams.seen(saved.map(JournalEntry::at)),
                story,
                question,
                question.filter(asked -> user.withholdsAnswer(ExerciseId.question(asked.slug())))
                        .isPresent(),
                groups,
                List.copyOf(others),
                errors);
        app.show(context, "career/stories/write", isNew ? "New story" : story.title(), Section.PRACTICE, view);
    }

    private void save(UserContext user, Context context) {
        String id = SubmissionId.of(context.pathParam("id"))
                .orElseThrow(StoryPages::missing)
                .text();
        var parts = new EnumMap<StorySection, String>(StorySection.class);
        for (StorySection part : StorySection.values()) {
            parts.put(part, field(context, part.id()));
        }
        var story = new Story(
                field(context, "title"),
                parts,
                field(context, "numbers"),
                context.formParams("answers").stream()
                        .filter(Slug::isSlug)
                        .limit(ANSWERS_MAX)
                        .collect(Collectors.toCollection(TreeSet::new)),
                Optional.of(field(context, "told")));
        Map<String, String> errors = errors(story);
        if (!errors.isEmpty()) {
            context.status(422);
            Optional<Question> question = Optional.ofNullable(context.formParam("question"))
                    .flatMap(StoryTopics.of(app.interview(), user)::question);
            show(user, context, id, story, question, errors);
            return;
        }
        Optional<JournalEntry<Story>> before =
                stories(user).find(id).filter(saved -> !saved.body().equals(story));
        if (before.filter(saved -> FormParams.isOutdated(context, saved.at())).isPresent()) {
            context.status(422);
            show(user, context, id, story, Optional.empty(), Map.of(StoryEditorView.SEEN, "outdated"));
            return;
        }
        stories(user).put(id, story, app.now());
        user.drafts().closeForm(context);
        context.redirect(PATH + "?open=" + id, HttpStatus.SEE_OTHER);
    }

    private static Map<String, String> errors(Story story) {
        Map<String, String> errors = new LinkedHashMap<>();
        if (story.title().isBlank()) {
            errors.put("title", "Give your story a name, such as “Stale prices”.");
        } else if (story.title().length() > TITLE_MAX) {
            errors.put("title", "Use a name with at most " + TITLE_MAX + " characters.");
        }
        Map<String, String> texts = new LinkedHashMap<>(Map.of("numbers", story.numbers()));
        story.parts().forEach((part, text) -> texts.put(part.id(), text));
        texts.forEach((field, text) -> {
            if (text.length() > TEXT_MAX) {
                errors.put(
                        field,
                        String.format(
                                Locale.ROOT,
                                "This has more than %,d characters, the limit. Cut it to a few sentences.",
                                TEXT_MAX));
            }
        });
        return errors;
    }

    private static String field(Context context, String name) {
        return Objects.requireNonNullElse(context.formParam(name), "")
                .replace("\r\n", "\n")
                .strip();
    }

    private void remove(UserContext user, Context context) {
        String id = saved(user, context).id();
        stories(user).remove(id, app.now());
        context.redirect(PATH + "?removed=" + id, HttpStatus.SEE_OTHER);
    }

    private void restore(UserContext user, Context context) {
        String id = saved(user, context).id();
        stories(user).restore(id, app.now());
        context.redirect(PATH + "?open=" + id, HttpStatus.SEE_OTHER);
    }

    private JournalEntry<Story> saved(UserContext user, Context context) {
        return stories(user).find(context.pathParam("id")).orElseThrow(StoryPages::missing);
    }

    private static RefusalException missing() {
        return Refusals.notFound("No such story", "The Stories page lists all your stories.");
    }

    private static JournalEntries<Story> stories(UserContext user) {
        return user.journal().entries(StoryEntries.KIND);
    }
}
