package onsite.app.admin.authoring;

import onsite.app.platform.command.CommandContext;
import onsite.app.platform.problemlists.CuratedProblemList;
import onsite.catalog.snapshot.LoadedContent;
import picocli.CommandLine.Command;

@Command(
        name = "table",
        description = {
            "Prints every problem, and the problems that cover each of the classic",
            "algorithms, as Markdown."
        })
public record ContentTableCommand(CommandContext context) implements Runnable {
    @Override
    public void run() {
        LoadedContent content = context.loadContent();
        var table = new CatalogOverviewTable(content.catalog(), CuratedProblemList.of(content));
        context.out().print(table.markdown());
    }
}
