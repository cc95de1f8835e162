package onsite.app.admin.setup;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import onsite.app.platform.submissions.UnsandboxedRunConsent;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.RefusalReason;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.RouteAccess;
import onsite.app.platform.web.Routes;

/// Routes to allow or forbid running code without a sandbox. Every page shows the prompt, in `layout.jte`.
public record SandboxPages(UnsandboxedRunConsent waiver) implements Routes {
    @Override
    public void addTo(RoutesConfig routes) {
        routes.post("/setup/sandbox/waive", context -> answer(context, waiver::give), RouteAccess.OWN_COMPUTER);
        routes.post("/setup/sandbox/require", context -> answer(context, this::withdraw), RouteAccess.OWN_COMPUTER);
    }

    private void withdraw() {
        if (waiver.isGivenByVariable()) {
            throw Refusals.conflict(
                    "Allowed at startup",
                    "Onsite was started with " + UnsandboxedRunConsent.VARIABLE + "=yes. Restart it without that.");
        }
        waiver.withdraw();
    }

    private static void answer(Context context, Runnable save) {
        try {
            save.run();
        } catch (BadInputException e) {
            throw new RefusalException(RefusalReason.CANNOT_STORE, "Not saved", String.valueOf(e.getMessage()));
        }
        context.redirect("/setup", HttpStatus.SEE_OTHER);
    }
}
