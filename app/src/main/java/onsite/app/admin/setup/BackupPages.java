package onsite.app.admin.setup;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.store.database.BackupService;
import onsite.app.platform.web.RouteAccess;
import onsite.app.platform.web.Routes;

/// Makes a backup from the Setup page, and checks before each page load that data can still be saved.
public record BackupPages(AppContext app) implements Routes {

    @Override
    public void addTo(RoutesConfig routes) {
        routes.before(this::check);
        routes.post("/setup/backups", this::save, RouteAccess.OWN_COMPUTER);
    }

    /// Nobody should learn only after writing a story that it can't be saved.
    private void check(Context context) {
        boolean page = String.valueOf(context.header("Accept")).contains("text/html");
        if ((page && !context.path().equals(ExportPages.PATH)) || context.path().equals("/health")) {
            app.store().check();
        }
    }

    private void save(Context context) {
        BackupService backups = app.store().backups();
        String name = BackupService.manualName(app.now().atZone(app.zone()));
        backups.save(app.store(), backups.folder().resolve(name), app.now());
        context.redirect("/setup#backups", HttpStatus.SEE_OTHER);
    }
}
