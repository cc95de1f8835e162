package onsite.app.study.plan;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.answers.StoryEntries;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntry;
import onsite.career.story.Story;
import onsite.catalog.interview.InterviewContent;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Question;
import onsite.exercise.interview.QuestionTheme;
import onsite.exercise.interview.RoundType;
import onsite.exercise.text.HumanFormat;

/// The principles that a company asks about, and the candidate's stories for each.
public record CompanyPrinciples(Company company, List<Principle> all) {
    /// @param question the slug of one about it
    /// @param stories their titles
    public record Principle(QuestionTheme theme, String question, List<String> stories) {
        public String address() {
            return stories.isEmpty() ? "/stories/new?question=" + question : "/stories";
        }

        /// Such as `Your story: “The night of the outage”.`
        public String words() {
            return stories.isEmpty()
                    ? "You have no story for it yet."
                    : (stories.size() == 1 ? "Your story: “" : "Your stories: “") + String.join("”, “", stories) + "”.";
        }
    }

    /// Leaves out companies without principles.
    static List<CompanyPrinciples> of(List<Company> companies, Journal journal, InterviewContent content) {
        List<Story> stories = journal.entries(StoryEntries.KIND).current().stream()
                .map(JournalEntry::body)
                .toList();
        return companies.stream()
                .map(company -> new CompanyPrinciples(
                        company,
                        content.principles(company).stream()
                                .flatMap(theme -> principle(theme, stories, content).stream())
                                .toList()))
                .filter(each -> !each.all().isEmpty())
                .toList();
    }

    private static Optional<Principle> principle(QuestionTheme theme, List<Story> stories, InterviewContent content) {
        List<Question> asked = content.questions().of(RoundType.BEHAVIORAL).stream()
                .filter(question -> question.theme().equals(theme.id()) && Story.isAskedFor(question))
                .toList();
        List<String> titles = stories.stream()
                .filter(story -> asked.stream().anyMatch(story::fits))
                .map(Story::title)
                .toList();
        return asked.stream()
                .min(Comparator.comparing(Question::difficulty))
                .map(question -> new Principle(theme, question.slug().text(), titles));
    }

    public String title() {
        return "Stories for " + company.name();
    }

    /// Such as `3 topics need a story`.
    public String tally() {
        int missing = missing().size();
        return missing == 0 ? "Done" : HumanFormat.count(missing, "topic needs", "topics need") + " a story";
    }

    /// The names of those without a story.
    List<String> missing() {
        return all.stream()
                .filter(each -> each.stories().isEmpty())
                .map(each -> each.theme().label())
                .toList();
    }

    /// The principle that a behavioral question is about.
    Optional<Principle> behind(ExerciseInfo question) {
        return all.stream()
                .filter(each -> question.id().is(ExerciseId.QUESTION)
                        && question.topics().contains(each.theme().id()))
                .findFirst();
    }
}
