package onsite.app.authoring;

import onsite.app.command.CommandContext;
import onsite.app.practice.CuratedProblemList;
import onsite.catalog.snapshot.LoadedContent;
import picocli.CommandLine.Command;

@Command(
        name = "table",
        description = {
            "Prints every problem, and the problems that cover each of the guide's",
            "algorithms, as Markdown."
        })
public final class ContentTableCommand implements Runnable {
    private final CommandContext context;

    public ContentTableCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        LoadedContent content = context.loadContent();
        var table = new CatalogOverviewTable(content.catalog(), CuratedProblemList.of(content));
        context.terminal().out().print(table.markdown());
    }
}
