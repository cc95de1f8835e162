package onsite.app.platform.problemlists;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import onsite.app.platform.html.Html;
import onsite.app.platform.html.Icons;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.web.FormParams;
import onsite.exercise.Category;
import onsite.exercise.Difficulty;
import onsite.exercise.KebabCaseEnum;
import onsite.exercise.Language;

/// The problem filters in a URL. Invalid parameters are ignored.
///
/// @param language the one that a problem's state refers to; any when empty
/// @param company a company's id
/// @param list a well-known list's id
/// @param roadmap a roadmap topic's id
public record ProblemQuery(
        Optional<String> topic,
        Optional<Difficulty> difficulty,
        Optional<Category> category,
        Optional<State> state,
        Optional<Language> language,
        Optional<String> company,
        Optional<String> list,
        Optional<String> roadmap) {
    public static final String PATH = ExerciseRegistry.PROBLEMS_PATH;
    public static final String RANDOM = "/random";

    /// The candidate's progress on a problem, in increasing order.
    public enum State implements KebabCaseEnum {
        NEW("Not tried", "circle-dashed"),
        TRIED("Tried", "circle-dot"),
        SOLVED("Solved", "circle-check");

        private final String label;
        private final String icon;

        State(String label, String icon) {
            this.label = label;
            this.icon = icon;
        }

        public String label() {
            return label;
        }

        public Html svg() {
            return Icons.of(icon);
        }
    }

    public static ProblemQuery parse(Function<String, Optional<String>> parameter) {
        return new ProblemQuery(
                parameter.apply("topic").filter(t -> !t.isBlank()),
                parameter.apply("difficulty").flatMap(Difficulty::of),
                parameter.apply("category").flatMap(Category::of),
                parameter.apply("state").flatMap(id -> KebabCaseEnum.of(State.class, id)),
                parameter.apply("language").flatMap(Language::of),
                parameter.apply("company").filter(c -> !c.isBlank()),
                parameter.apply("list").filter(l -> !l.isBlank()),
                parameter.apply("roadmap").filter(t -> !t.isBlank()));
    }

    public boolean filtered() {
        return parameters().values().stream().anyMatch(value -> !value.isEmpty());
    }

    public String address() {
        return FormParams.address(PATH, parameters());
    }

    /// The URL that redirects to a random matching problem.
    public String randomAddress() {
        return FormParams.address(RANDOM, parameters());
    }

    private Map<String, String> parameters() {
        Map<String, String> parameters = new LinkedHashMap<>();
        parameters.put("topic", topic.orElse(""));
        parameters.put("difficulty", difficulty.map(Difficulty::id).orElse(""));
        parameters.put("category", category.map(Category::id).orElse(""));
        parameters.put("state", state.map(State::id).orElse(""));
        parameters.put("language", language.map(Language::id).orElse(""));
        parameters.put("company", company.orElse(""));
        parameters.put("list", list.orElse(""));
        parameters.put("roadmap", roadmap.orElse(""));
        return parameters;
    }
}
