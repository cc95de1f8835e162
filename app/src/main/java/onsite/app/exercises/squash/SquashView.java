package onsite.app.exercises.squash;

import java.util.List;
import onsite.app.platform.html.Html;
import onsite.app.platform.html.Markdown;
import onsite.codebase.StdioTestCase;
import onsite.codebase.diff.MultiFileDiff;
import onsite.codebase.squash.BugSquash;

/// The view model of a bug squash in the editor.
public record SquashView(BugSquash squash) {

    public record Repair(String about, MultiFileDiff changes) {}

    public Html report() {
        return Markdown.render(squash.report());
    }

    /// The README without its title, which the page already shows.
    public Html readme() {
        return Markdown.render(squash.readme().replaceFirst("\\A# .*", ""));
    }

    public Html solution() {
        return Markdown.render(squash.solution());
    }

    public String exampleInput() {
        return StdioTestCase.parse(squash.examples()).getFirst().input().stripTrailing();
    }

    public List<Repair> repairs(boolean right) {
        return squash.repairs().stream()
                .filter(repair -> repair.right() == right)
                .map(repair -> new Repair(
                        repair.about(),
                        MultiFileDiff.between(
                                squash.program().files(), repair.program().files())))
                .toList();
    }

    /// The file with the program's entry point.
    String firstFile() {
        var names = squash.program().files();
        String main = "main." + squash.about().language().extension();
        return names.keySet().stream()
                .filter(main::equalsIgnoreCase)
                .findFirst()
                .orElse(names.firstKey());
    }
}
