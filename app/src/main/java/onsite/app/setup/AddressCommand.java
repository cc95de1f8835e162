package onsite.app.setup;

import java.util.concurrent.Callable;
import onsite.app.command.RunningServer;
import onsite.app.command.Surroundings;
import onsite.app.store.Home;
import onsite.app.terminal.BadInput;
import onsite.app.terminal.Exit;
import onsite.app.web.AccessToken;
import picocli.CommandLine.Command;

@Command(name = "address", description = "Prints the server's address, with the token that lets a browser in.")
public final class AddressCommand implements Callable<Integer> {
    private final Surroundings surroundings;

    public AddressCommand(Surroundings surroundings) {
        this.surroundings = surroundings;
    }

    @Override
    public Integer call() {
        Home home = surroundings.home();
        String link = RunningServer.any(home)
                .flatMap(server -> AccessToken.read(home).map(token -> token.link(server.port())))
                .orElseThrow(() -> new BadInput(
                        "Onsite isn't running with the data in " + home.directory() + ". Start it with ./onsite."));
        surroundings.terminal().out().println(link);
        return Exit.DONE;
    }
}
