package onsite.app.admin.setup;

import onsite.app.platform.command.CommandContext;
import onsite.app.platform.command.RunningServerInfo;
import onsite.app.platform.store.DataFolder;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.web.AccessToken;
import picocli.CommandLine.Command;

@Command(name = "address", description = "Prints the server's address, with the token that lets a browser in.")
public record ServerUrlCommand(CommandContext context) implements Runnable {
    @Override
    public void run() {
        DataFolder home = context.home();
        String link = RunningServerInfo.any(home)
                .flatMap(server -> AccessToken.read(home).map(token -> token.link(server.port())))
                .orElseThrow(() -> new BadInputException(
                        "Onsite isn't running with the data in " + home.directory() + ". Start it with ./onsite."));
        context.out().println(link);
    }
}
