package onsite.app.career;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import onsite.app.desk.House;
import onsite.app.desk.Visit;
import onsite.app.store.DiskFull;
import onsite.app.store.StoreBusy;
import onsite.app.store.StoreException;
import onsite.app.web.Chrome;
import onsite.app.web.Forms;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;
import onsite.exercise.Identified;

/// Adds many applications from pasted text or a CSV file.
public final class TablePages implements Routes {
    private static final String PATH = "/applications/import";

    private final House house;

    TablePages(House house) {
        this.house = house;
    }

    /// @param order of day and month in dates; may be empty
    /// @param done what was added, in sentences
    public record View(String table, String order, List<String> problems, List<String> done) {}

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, context -> show(context, new View("", "", List.of(), List.of())));
        routes.post(PATH, this::add);
    }

    private void show(Context context, View view) {
        house.show(context, "career/table", "Import applications", Chrome.Section.JOBS, view);
    }

    private void add(Context context) {
        String text = Objects.requireNonNullElse(context.formParam("table"), "");
        String order = Forms.field(context, "order");
        var table =
                new ApplicationTable(
                        text,
                        Identified.of(ApplicationTable.Order.class, order),
                        LocalDate.ofInstant(house.now(), house.zone()));
        if (table.problems().isEmpty()) {
            show(context, new View("", order, List.of(), added(table, house.visit(context))));
        } else {
            context.status(HttpStatus.UNPROCESSABLE_CONTENT);
            show(context, new View(text, order, table.problems(), List.of()));
        }
    }

    private List<String> added(ApplicationTable table, Visit visit) {
        try {
            return table.addTo(visit.journal(), house.zone(), house.now(), house.random());
        } catch (StoreException e) {
            if (e.getCause() instanceof DiskFull || e.getCause() instanceof StoreBusy) {
                throw new Refusal(503, "Only some were added", String.valueOf(e.getMessage()));
            }
            throw e;
        }
    }
}
