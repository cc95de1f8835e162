package onsite.app.stories;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import onsite.app.desk.House;
import onsite.app.desk.Visit;
import onsite.app.practice.Remembered;
import onsite.app.practice.SelfRating;
import onsite.app.practice.StoryView;
import onsite.app.store.Entries;
import onsite.app.store.Entry;
import onsite.app.store.Kind;
import onsite.app.store.SubmissionId;
import onsite.app.web.Chrome;
import onsite.app.web.Forms;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;
import onsite.career.story.Coverage;
import onsite.career.story.Coverage.Topic;
import onsite.career.story.Part;
import onsite.career.story.Story;
import onsite.exercise.Slug;
import onsite.exercise.interview.Question;

/// Routes for listing and editing behavioral stories.
final class StoryPages implements Routes {
    private static final String PATH = "/stories";
    private static final int TITLE_MAX = 80;
    private static final int TEXT_MAX = 10_000;
    private static final int ANSWERS_MAX = 30;

    private final House house;

    StoryPages(House house) {
        this.house = house;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, this::list);
        routes.get(PATH + "/new", this::begin);
        routes.get(PATH + "/{id}", this::edit);
        routes.post(PATH + "/{id}", this::save);
        routes.post(PATH + "/{id}/remove", this::remove);
        routes.post(PATH + "/{id}/restore", this::restore);
    }

    private void list(Context context) {
        Visit visit = house.visit(context);
        List<Entry<Story>> all = stories(visit).current().stream()
                .filter(saved -> Slug.isSlug(saved.id()))
                .toList();
        Topics topics = Topics.of(house.interview(), visit);
        var coverage = new Coverage(topics.all(), all.stream().map(Entry::body).toList());
        Optional<Story> overused = coverage.overused();
        Remembered remembered = visit.practice().now();
        List<StoriesView.Told> told =
                all.stream().map(saved -> told(saved, coverage, remembered)).toList();
        String asked = Objects.requireNonNullElse(context.queryParam("open"), "");
        Optional<Entry<Story>> open = all.stream()
                .filter(saved -> saved.id().equals(asked))
                .findFirst()
                .or(() -> all.stream().filter(saved -> isDue(saved, remembered)).findFirst())
                .or(() -> all.stream().reduce((_, last) -> last));
        int covered = coverage.topics().size() - coverage.gaps().size();
        var view = new StoriesView(
                coverage.gaps().stream()
                        .flatMap(topic -> topics.question(topic).stream())
                        .map(question -> new StoriesView.Next(
                                question.name(), question.slug().text(), question.asks()))
                        .findFirst(),
                overused.map(story ->
                                "“%s” covers %d of %d topics. You can’t tell it every time, so have another one ready."
                                        .formatted(story.title(), coverage.uses(story), covered))
                        .orElse(""),
                told,
                topics.groups().stream()
                        .map(group -> group(group, topics, all, told))
                        .toList(),
                open.map(saved -> told.get(all.indexOf(saved))),
                StoryView.of(Example.STORY),
                Optional.ofNullable(context.queryParam("removed"))
                        .flatMap(stories(visit)::find)
                        .filter(Entry::removed)
                        .map(saved -> told(saved, coverage, remembered)));
        house.show(context, "stories/stories", "Stories", Chrome.Section.PRACTICE, view);
    }

    private boolean isDue(Entry<Story> saved, Remembered remembered) {
        return remembered
                .of(OwnStories.id(saved))
                .filter(known -> !known.dueAt(house.zone()).isAfter(house.now()))
                .isPresent();
    }

    private StoriesView.Told told(Entry<Story> saved, Coverage coverage, Remembered remembered) {
        return new StoriesView.Told(
                saved.id(),
                saved.body().title(),
                coverage.uses(saved.body()),
                remembered
                        .of(OwnStories.id(saved))
                        .map(known -> SelfRating.state(known, house.now(), house.zone()))
                        .orElse(""),
                StoryView.of(saved.body()));
    }

    private static StoriesView.Group group(
            Topics.Group group, Topics topics, List<Entry<Story>> all, List<StoriesView.Told> told) {
        return new StoriesView.Group(
                group.name(),
                group.topics().stream()
                        .map(topic -> new StoriesView.Row(
                                topic.name(),
                                topics.question(topic)
                                        .map(question -> question.slug().text())
                                        .orElse(""),
                                all.stream()
                                        .filter(saved -> saved.body().answers().contains(topic.id()))
                                        .map(saved -> told.get(all.indexOf(saved)))
                                        .toList()))
                        .toList());
    }

    /// The new story gets its id now, so that saving it twice doesn't create two.
    private void begin(Context context) {
        Visit visit = house.visit(context);
        Topics topics = Topics.of(house.interview(), visit);
        Optional<Question> question =
                Optional.ofNullable(context.queryParam("question")).flatMap(topics::question);
        var answers = topics.all().stream()
                .map(Topic::id)
                .filter(id -> question.filter(asked ->
                                asked.slug().text().equals(id) || asked.theme().equals(id))
                        .isPresent())
                .collect(Collectors.toCollection(TreeSet::new));
        question.ifPresent(asked -> answers.add(asked.slug().text()));
        show(
                visit,
                context,
                SubmissionId.next(house.now(), house.random()).text(),
                new Story("", Map.of(), "", answers),
                question,
                Map.of());
    }

    private void edit(Context context) {
        Visit visit = house.visit(context);
        Entry<Story> saved = saved(visit, context);
        show(visit, context, saved.id(), saved.body(), Optional.empty(), Map.of());
    }

    private void show(
            Visit visit,
            Context context,
            String id,
            Story story,
            Optional<Question> question,
            Map<String, String> errors) {
        List<Topics.Group> groups = Topics.of(house.interview(), visit).groups();
        var others = new TreeSet<>(story.answers());
        groups.forEach(group -> group.topics().forEach(topic -> others.remove(topic.id())));
        Optional<Entry<Story>> saved = stories(visit).find(id);
        boolean isNew = saved.isEmpty();
        house.show(
                context,
                "stories/write",
                isNew ? "New story" : story.title(),
                Chrome.Section.PRACTICE,
                new WriteView(
                        id,
                        isNew
                                ? "new."
                                        + question.map(each -> each.slug().text())
                                                .orElse("")
                                : id,
                        isNew,
                        Forms.seen(saved.map(Entry::at)),
                        story,
                        question,
                        groups,
                        List.copyOf(others),
                        errors));
    }

    private void save(Context context) {
        Visit visit = house.visit(context);
        String id = SubmissionId.of(context.pathParam("id"))
                .orElseThrow(StoryPages::missing)
                .text();
        var parts = new EnumMap<Part, String>(Part.class);
        for (Part part : Part.values()) {
            parts.put(part, field(context, part.id()));
        }
        var story = new Story(
                field(context, "title"),
                parts,
                field(context, "numbers"),
                context.formParams("answers").stream()
                        .filter(Slug::isSlug)
                        .limit(ANSWERS_MAX)
                        .collect(Collectors.toCollection(TreeSet::new)));
        Map<String, String> errors = errors(story);
        if (!errors.isEmpty()) {
            context.status(422);
            Optional<Question> question = Optional.ofNullable(context.formParam("question"))
                    .flatMap(Topics.of(house.interview(), visit)::question);
            show(visit, context, id, story, question, errors);
            return;
        }
        Optional<Entry<Story>> before =
                stories(visit).find(id).filter(saved -> !saved.body().equals(story));
        if (before.filter(saved -> Forms.isOutdated(context, saved.at())).isPresent()) {
            context.status(422);
            show(visit, context, id, story, Optional.empty(), Map.of(WriteView.SEEN, "outdated"));
            return;
        }
        stories(visit).put(id, story, house.now());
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
                errors.put(field, "This is far too long to say out loud. Cut it to a few sentences.");
            }
        });
        return errors;
    }

    private static String field(Context context, String name) {
        return Objects.requireNonNullElse(context.formParam(name), "")
                .replace("\r\n", "\n")
                .strip();
    }

    private void remove(Context context) {
        Visit visit = house.visit(context);
        String id = saved(visit, context).id();
        stories(visit).remove(id, house.now());
        context.redirect(PATH + "?removed=" + id, HttpStatus.SEE_OTHER);
    }

    private void restore(Context context) {
        Visit visit = house.visit(context);
        String id = saved(visit, context).id();
        stories(visit).restore(id, house.now());
        context.redirect(PATH + "?open=" + id, HttpStatus.SEE_OTHER);
    }

    private Entry<Story> saved(Visit visit, Context context) {
        return stories(visit).find(context.pathParam("id")).orElseThrow(StoryPages::missing);
    }

    private static Refusal missing() {
        return new Refusal(404, "No such story", "The Stories page lists all your stories.");
    }

    private static Entries<Story> stories(Visit visit) {
        return visit.journal().entries(Kind.STORY);
    }
}
