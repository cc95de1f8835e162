package onsite.app.exercises.systems;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import onsite.app.exercises.systems.SystemView.Experiment;
import onsite.app.exercises.systems.SystemView.File;
import onsite.app.exercises.systems.SystemView.Reading;
import onsite.app.exercises.systems.SystemView.Request;
import onsite.app.exercises.systems.SystemView.Step;
import onsite.app.platform.html.Html;
import onsite.app.platform.html.Markdown;
import onsite.exercise.text.HumanFormat;
import onsite.systems.run.SystemGuide;

/// Builds a system's walkthrough: the explanation in its `README.md`, beside the source files that it names.
final class CodeWalkthroughBuilder {
    private static final String SOURCE = "Read the source in this order";
    private static final Set<String> SHOWN_ELSEWHERE =
            Set.of(SOURCE, "Send a request", "Break it", "Interview questions this answers");
    private static final Pattern SECTION = Pattern.compile("(?m)^## ");
    private static final Pattern STEP = Pattern.compile("(?m)^\\d+\\. ");
    private static final Pattern CLASS = Pattern.compile("`([A-Z]\\w+)`");
    private static final Pattern BLOCK = Pattern.compile("(?m)^import (onsite\\.systems\\.blocks\\.\\w+\\.(\\w+));");

    private static final Pattern HEAD = Pattern.compile("(?m)^(package|import) .*;\\R");

    private CodeWalkthroughBuilder() {}

    static Reading of(SystemGuide guide) {
        List<String> sections = Arrays.asList(SECTION.split(guide.text()));
        String intro = sections.getFirst();
        var example = guide.example();
        return new Reading(
                Markdown.render(intro.substring(
                        intro.indexOf(guide.summary()) + guide.summary().length())),
                new Request(line(example.intro()), example.command(), example.answer(), line(example.next())),
                sections.stream()
                        .filter(section -> title(section).equals(SOURCE))
                        .findFirst()
                        .map(section -> steps(guide, section.substring(SOURCE.length())))
                        .orElse(List.of()),
                guide.experiments().stream()
                        .map(each -> new Experiment(
                                line(each.question()),
                                line(each.watch()),
                                Markdown.render(each.explanation()),
                                !each.setup().isEmpty()))
                        .toList(),
                Markdown.render(sections.stream()
                        .skip(1)
                        .filter(section -> !SHOWN_ELSEWHERE.contains(title(section)))
                        .collect(Collectors.joining("## ", "## ", ""))));
    }

    /// Renders inline Markdown, without `<p>`.
    private static Html line(String markdown) {
        return new Html(Markdown.render(markdown).text().replaceAll("</?p>", "").strip());
    }

    private static String title(String section) {
        return section.lines().findFirst().orElse("");
    }

    private static List<Step> steps(SystemGuide guide, String section) {
        Map<String, String> sources = new HashMap<>();
        Map<String, String> blocks = new HashMap<>();
        for (String name : classes(section)) {
            SystemGuide.source(guide.packageName() + "." + name + ".java").ifPresent(source -> {
                sources.put(name, source);
                BLOCK.matcher(source).results().forEach(block -> blocks.put(block.group(2), block.group(1)));
            });
        }
        blocks.forEach((name, path) ->
                SystemGuide.source(path + ".java").ifPresent(source -> sources.putIfAbsent(name, source)));
        return STEP.splitAsStream(section)
                .filter(step -> !step.isBlank())
                .map(step -> new Step(
                        line(HumanFormat.oneLine(step)),
                        classes(step).stream()
                                .flatMap(name -> Optional.ofNullable(sources.get(name)).stream()
                                        .map(source -> file(name, source)))
                                .toList()))
                .toList();
    }

    private static List<String> classes(String text) {
        return CLASS.matcher(text)
                .results()
                .map((MatchResult found) -> found.group(1))
                .distinct()
                .toList();
    }

    /// Without the package and the imports, which nobody reads.
    private static File file(String name, String source) {
        String body = HEAD.matcher(source).replaceAll("").strip();
        Html code = Markdown.render("~~~~java\n" + body + "\n~~~~");
        return new File(name + ".java", code);
    }
}
