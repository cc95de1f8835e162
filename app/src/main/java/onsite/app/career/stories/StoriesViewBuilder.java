package onsite.app.career.stories;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.platform.answers.StoryEntries;
import onsite.app.platform.answers.StoryExampleView;
import onsite.app.platform.answers.StoryFeedbackView;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.practice.ReviewDates;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntry;
import onsite.career.story.Story;
import onsite.career.story.StoryTopicCoverage;
import onsite.career.story.StoryTopicCoverage.Topic;
import onsite.exercise.Slug;
import onsite.exercise.interview.Level;

/// Builds the Stories page from one person's stories and their readings.
final class StoriesViewBuilder {
    private final AppContext app;
    private final Journal journal;
    private final Level level;
    private final ReviewDates dates;
    private final List<JournalEntry<Story>> all;
    private final StoryTopics topics;
    private final StoryTopicCoverage coverage;
    private final PracticeSnapshot remembered;

    StoriesViewBuilder(AppContext app, UserContext user) {
        this.app = app;
        this.dates = user.practice().reviewDates();
        journal = user.journal();
        level = user.level();
        all = journal.entries(StoryEntries.KIND).current().stream()
                .filter(saved -> Slug.isSlug(saved.id()))
                .toList();
        topics = StoryTopics.of(app.interview(), user);
        coverage = new StoryTopicCoverage(
                topics.all(), all.stream().map(JournalEntry::body).toList());
        remembered = user.practice().now();
    }

    /// @param asked the id of the story to expand
    /// @param removed the id of a story that was just deleted
    StoriesView build(Optional<String> asked, Optional<String> removed) {
        List<StoriesView.Told> told = all.stream().map(this::told).toList();
        List<StoriesView.Group> groups = topics.groups().stream()
                .map(group -> new StoriesView.Group(
                        group.name(),
                        group.isOptional(),
                        group.topics().stream().map(topic -> row(topic, told)).toList()))
                .toList();
        Optional<JournalEntry<Story>> open = all.stream()
                .filter(saved -> asked.equals(Optional.of(saved.id())))
                .findFirst()
                .or(() -> all.stream().filter(this::isDue).findFirst())
                .or(() -> all.stream().reduce((_, last) -> last));
        return new StoriesView(
                next(groups),
                overused(),
                told,
                groups,
                open.map(saved -> told.get(all.indexOf(saved))),
                StoryFeedbackView.of(ExampleStory.STORY),
                app.interview().examples().stream().map(StoryExampleView::new).toList(),
                removed.flatMap(journal.entries(StoryEntries.KIND)::find)
                        .filter(JournalEntry::removed)
                        .map(this::told));
    }

    /// Gaps come first, then topics whose stories fell short. An unread story fills its gap, so this needs no
    /// reader.
    private Optional<StoriesView.Next> next(List<StoriesView.Group> groups) {
        Stream<Topic> weak = groups.stream()
                .flatMap(group -> group.rows().stream())
                .filter(row -> row.status() == TopicStatus.NOT_SHOWN || row.status() == TopicStatus.NO_STORY)
                .map(StoriesView.Row::topic)
                .sorted(Comparator.comparingInt(Topic::weight).reversed());
        return Stream.concat(coverage.gaps().stream(), weak)
                .flatMap(topic -> topics.question(topic).stream())
                .map(question ->
                        new StoriesView.Next(question.name(), question.slug().text(), question.asks()))
                .findFirst();
    }

    private String overused() {
        int covered = coverage.topics().size() - coverage.gaps().size();
        return coverage.overused()
                .map(story -> "“%s” covers %d of %d topics. You can’t tell it every time, so have another one ready."
                        .formatted(story.title(), coverage.uses(story), covered))
                .orElse("");
    }

    private boolean isDue(JournalEntry<Story> saved) {
        return remembered
                .of(StoriesFeature.id(saved))
                .filter(known -> !known.dueAt(app.zone()).isAfter(app.now()))
                .isPresent();
    }

    private StoriesView.Told told(JournalEntry<Story> saved) {
        return new StoriesView.Told(
                saved.id(),
                saved.body().title(),
                coverage.uses(saved.body()),
                remembered.of(StoriesFeature.id(saved)).map(dates::standing).orElse(""),
                StoryFeedbackView.of(saved.body()),
                new StorySubjects(app).of(saved, level).map(subject -> subject.view(journal)));
    }

    private StoriesView.Row row(Topic topic, List<StoriesView.Told> told) {
        return new StoriesView.Row(
                topic,
                topics.question(topic).map(question -> question.slug().text()).orElse(""),
                IntStream.range(0, all.size())
                        .filter(i -> all.get(i).body().answers().contains(topic.id()))
                        .mapToObj(told::get)
                        .sorted(Comparator.comparing(story -> story.status(topic.id())))
                        .toList());
    }
}
