package onsite.app.career.stories;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.app.platform.answers.StoryAnswers;
import onsite.app.platform.answers.StoryEntries;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.store.JournalEntry;
import onsite.career.story.Story;
import onsite.career.story.StoryTopicCoverage;
import onsite.career.story.StoryTopicCoverage.Topic;
import onsite.catalog.interview.InterviewContent;
import onsite.exercise.Slug;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Question;
import onsite.exercise.interview.RoundType;

/// The topics that candidates need stories for: their company's principles, and the questions that every company asks.
///
/// @param company whose principles they are; empty if the content folder doesn't have any
public record StoryTopics(InterviewContent content, Optional<Company> company, Optional<Company> target) {

    /// The company with the best-known principles, for candidates whose company has none.
    private static final Slug USUAL = new Slug("amazon");

    private static final int TARGET_WEIGHT = 100;

    /// @param name such as `Amazon’s principles`
    /// @param isOptional whether they belong to a company that the candidate hasn't chosen
    public record Group(String name, List<Topic> topics, boolean isOptional) {}

    public record Prompt(String asks, List<String> followUps) {
        static Prompt of(Question question) {
            return new Prompt(question.asks(), question.followUps());
        }
    }

    static StoryTopics of(InterviewContent content, UserContext user) {
        Optional<Company> target =
                user.target().flatMap(StoredInterviewTarget::company).flatMap(user.interviews()::company);
        return new StoryTopics(
                content,
                target.filter(company -> !content.principles(company).isEmpty()).or(() -> content.company(USUAL)),
                target);
    }

    /// A sentence on how well the candidate's stories cover the common questions and a company's principles.
    public static String summary(UserContext user, Company company) {
        InterviewContent content = user.interviews().profiles().content();
        Optional<Company> asking = Optional.of(company);
        List<Topic> topics = new StoryTopics(
                        content, asking.filter(each -> !content.principles(each).isEmpty()), asking)
                .all();
        List<Story> stories = user.journal().entries(StoryEntries.KIND).current().stream()
                .map(JournalEntry::body)
                .toList();
        if (stories.isEmpty()) {
            return "You haven't written a story yet.";
        }
        List<Topic> gaps = new StoryTopicCoverage(topics, stories).gaps();
        return gaps.isEmpty()
                ? "You have a story for every likely topic."
                : "Your stories cover %d of %d likely topics. Write one for “%s” next."
                        .formatted(
                                topics.size() - gaps.size(),
                                topics.size(),
                                gaps.getFirst().name());
    }

    List<Group> groups() {
        List<Group> groups = new ArrayList<>();
        company.ifPresent(each -> groups.add(new Group(
                each.name() + (each.name().endsWith("s") ? "’" : "’s") + " principles",
                content.principles(each).stream()
                        .map(theme -> new Topic(theme.id(), theme.label(), weight(theme.id())))
                        .toList(),
                !company.equals(target))));
        groups.add(new Group(
                "Common questions",
                questions()
                        .filter(question -> InterviewContent.COMMON_THEMES.contains(question.theme()))
                        .sorted(Comparator.comparing(Question::theme))
                        .map(question -> new Topic(question.slug().text(), question.name(), weight(question.theme())))
                        .toList(),
                false));
        groups.sort(Comparator.comparing(Group::isOptional));
        return groups;
    }

    List<Topic> all() {
        return groups().stream().flatMap(group -> group.topics().stream()).toList();
    }

    /// The number of companies that typically ask about a theme. The candidate's target company weighs more.
    private int weight(String theme) {
        return content.companies().values().stream()
                .filter(each -> each.typical().themes().contains(theme))
                .mapToInt(each -> target.map(Company::slug).equals(Optional.of(each.slug())) ? TARGET_WEIGHT : 1)
                .sum();
    }

    /// A question that a story about this topic answers, an easy one if there are several.
    Optional<Question> question(Topic topic) {
        return questions()
                .filter(question -> question.slug().text().equals(topic.id())
                        || question.theme().equals(topic.id()))
                .min(Comparator.comparing(Question::difficulty));
    }

    Optional<Question> question(String slug) {
        return content.questions().questions().values().stream()
                .filter(StoryAnswers::isAboutExperience)
                .filter(question -> question.slug().text().equals(slug))
                .findFirst();
    }

    /// The questions that a story could answer, at the candidate's company if possible.
    List<Prompt> prompts(Story story) {
        List<String> likely = all().stream()
                .map(Topic::id)
                .filter(id -> story.answers().contains(id))
                .toList();
        return (likely.isEmpty() ? story.answers().stream() : likely.stream())
                .flatMap(answer -> prompt(answer).stream())
                .toList();
    }

    /// A story that shows a principle needn't answer every question about it, so the prompt asks about the
    /// principle itself.
    private Optional<Prompt> prompt(String answer) {
        return question(answer)
                .map(Prompt::of)
                .or(() -> content.questions().themes().stream()
                        .filter(theme -> theme.round() == RoundType.BEHAVIORAL)
                        .filter(theme -> theme.id().equals(answer))
                        .map(theme -> new Prompt(
                                "Tell me about a time you put “" + theme.label() + "” into practice.", List.of()))
                        .findFirst());
    }

    /// The questions that the candidate's company is likely to ask.
    List<Question> likely() {
        Set<String> themes = company.map(each -> each.typical().themes()).orElse(Set.of());
        return questions()
                .filter(question ->
                        InterviewContent.COMMON_THEMES.contains(question.theme()) || themes.contains(question.theme()))
                .toList();
    }

    private Stream<Question> questions() {
        return content.questions().of(RoundType.BEHAVIORAL).stream().filter(Story::isAskedFor);
    }
}
