package onsite.app;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import onsite.app.group.people.InvitationService;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.store.Store;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.web.Role;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Lets the operator of a group's server create invitations, for example when the only administrator is locked out.
@Command(name = "invite", description = "Prints invitations to a group's server.")
final class InviteCommand implements Runnable {
    private final CommandContext context;

    @Option(names = "--database", paramLabel = "URL", description = "default: ONSITE_DATABASE")
    private @Nullable String database;

    @Option(names = "--address", paramLabel = "URL", description = "of the server; default: ONSITE_ADDRESS")
    private @Nullable String address;

    @Option(names = "--role", paramLabel = "ROLE", description = "member (the default), teacher or administrator")
    private String role = Role.MEMBER.id();

    @Option(names = "--count", paramLabel = "N", description = "default: 1")
    private int count = 1;

    InviteCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        Role chosen = Role.of(role)
                .orElseThrow(
                        () -> new BadInputException("--role is member, teacher or administrator, not '" + role + "'."));
        if (count < 1 || count > InvitationService.AT_ONCE_MAX) {
            throw new BadInputException("--count takes 1 to " + InvitationService.AT_ONCE_MAX + ", not " + count + ".");
        }
        Map<String, String> variables = new HashMap<>(context.environment());
        variables.compute(GroupSettings.DATABASE, (_, set) -> database == null ? set : database);
        variables.compute(GroupSettings.ADDRESS, (_, set) -> address == null ? set : address);
        GroupSettings settings = GroupSettings.of(variables)
                .orElseThrow(
                        () -> new BadInputException("Name the group's database with --database or ONSITE_DATABASE."));
        Optional<String> known =
                settings.group().address().map(Object::toString).or(() -> new GroupAddressFile(context.home()).read());
        String server = known.orElse("http://127.0.0.1:" + FastPathLauncher.PORT);
        try (Store store = Store.open(settings.database(), context.migrations())) {
            var invitations = new InvitationService(store, context.clock());
            for (int i = 0; i < count; i++) {
                context.out().println(server + invitations.fromCommandLine(chosen));
            }
        }
        if (known.isEmpty()) {
            context.err().println("If your server isn't at " + server + ", add --address URL.");
        }
    }
}
