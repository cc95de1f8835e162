package onsite.app.setup;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import onsite.app.desk.House;
import onsite.app.store.Backups;
import onsite.app.web.Access;
import onsite.app.web.Routes;

/// Makes a backup from the Setup page, and checks before each page load that data can still be saved.
public final class BackupPages implements Routes {
    private final House house;

    public BackupPages(House house) {
        this.house = house;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.before(this::check);
        routes.post("/setup/backups", this::save, Access.OWN_COMPUTER);
    }

    /// Nobody should learn only after writing a story that it can't be saved.
    private void check(Context context) {
        boolean page = String.valueOf(context.header("Accept")).contains("text/html");
        if ((page && !context.path().equals(ExportPages.PATH)) || context.path().equals("/health")) {
            house.store().check();
        }
    }

    private void save(Context context) {
        Backups backups = house.store().backups();
        String name = Backups.manualName(house.now().atZone(house.zone()));
        backups.save(house.store(), backups.folder().resolve(name), house.now());
        context.redirect("/setup#backups", HttpStatus.SEE_OTHER);
    }
}
