package onsite.app.setup;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import onsite.app.submissions.Waiver;
import onsite.app.terminal.BadInput;
import onsite.app.web.Access;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;

/// Routes to allow or forbid running code without a sandbox. Every page shows the prompt, in `layout.jte`.
public record SandboxPages(Waiver waiver) implements Routes {
    @Override
    public void addTo(RoutesConfig routes) {
        routes.post("/setup/sandbox/waive", context -> answer(context, waiver::give), Access.OWN_COMPUTER);
        routes.post("/setup/sandbox/require", context -> answer(context, this::withdraw), Access.OWN_COMPUTER);
    }

    private void withdraw() {
        if (waiver.isGivenByVariable()) {
            throw new Refusal(
                    409,
                    "Allowed at the start",
                    "Onsite was started with " + Waiver.VARIABLE + "=yes. Restart it without that.");
        }
        waiver.withdraw();
    }

    private static void answer(Context context, Runnable save) {
        try {
            save.run();
        } catch (BadInput e) {
            throw new Refusal(507, "Not saved", String.valueOf(e.getMessage()));
        }
        context.redirect("/setup", HttpStatus.SEE_OTHER);
    }
}
