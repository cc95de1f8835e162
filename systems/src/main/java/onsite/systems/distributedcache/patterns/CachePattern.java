package onsite.systems.distributedcache.patterns;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import onsite.systems.run.SystemGuide;

/// An exercise: a section of `patterns.md`.
///
/// @param question a teaser
/// @param task in Markdown
/// @param starter Lua
/// @param solution Lua
/// @param explanation of the solution, in Markdown
public record CachePattern(
        String slug, String name, String question, String task, String starter, String solution, String explanation) {
    /// The system that these exercises run against.
    public static final String SYSTEM = "distributed-cache";

    private static final Pattern SECTION =
            Pattern.compile("(?s)\n## (\\S+): ([^\n]+)\n\n([^\n]+)\n\n(.+?)\n```lua\n(.+?)```\n\n"
                    + "### Solution\n\n```lua\n(.+?)```\n(.+?)(?=\n## |\\z)");

    public static List<CachePattern> all() {
        return SECTION.matcher(file())
                .results()
                .map(each -> new CachePattern(
                        each.group(1),
                        each.group(2),
                        each.group(3),
                        each.group(4),
                        each.group(5),
                        each.group(6),
                        each.group(7)))
                .toList();
    }

    public static Optional<CachePattern> find(String slug) {
        return all().stream().filter(pattern -> pattern.slug.equals(slug)).findFirst();
    }

    /// The Lua that the exercises need, in Markdown.
    public static String primer() {
        return file().substring(file().indexOf('\n'), file().indexOf("\n## "));
    }

    private static String file() {
        return SystemGuide.source(CachePattern.class.getPackageName() + ".patterns.md")
                .orElseThrow();
    }
}
