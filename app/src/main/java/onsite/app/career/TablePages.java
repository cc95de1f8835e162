package onsite.app.career;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.desk.House;
import onsite.app.desk.Visit;
import onsite.app.store.DiskFull;
import onsite.app.store.StoreBusy;
import onsite.app.store.StoreException;
import onsite.app.web.Body;
import onsite.app.web.Chrome;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;
import onsite.exercise.Identified;

/// Adds many applications from pasted text or a file, after a preview.
public final class TablePages implements Routes {
    private static final String PATH = "/applications/import";
    private static final String COLUMN = "column:";
    private static final String STATUS = "status:";

    /// URL encoding takes up to three characters per byte.
    private static final int FORM_BYTES_MAX = 3 * (int) ApplicationTable.SIZE.bytes() + Body.BYTES_MAX;

    private final House house;

    TablePages(House house) {
        this.house = house;
    }

    /// @param read the preview of `table`
    /// @param isOutdated whether the submitted table differs from the last preview
    /// @param done what was added, in sentences
    public record View(String table, Optional<ApplicationTable> read, boolean isOutdated, List<String> done) {
        /// A hash of what would be added.
        public String fingerprint() {
            return read.map(TablePages::fingerprint).orElse("");
        }
    }

    private static String fingerprint(ApplicationTable table) {
        return Integer.toHexString((table.listed() + " " + table.problems()).hashCode());
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, context -> show(context, new View("", Optional.empty(), false, List.of())));
        routes.post(PATH, this::read);
    }

    private void show(Context context, View view) {
        house.show(context, "career/table", "Import applications", Chrome.Section.JOBS, view);
    }

    /// The page sends `preview`, or `add` with the fingerprint of its preview. A script sends
    /// neither, and its table is added if every line is clear.
    private void read(Context context) {
        Map<String, String> form = form(context);
        String text = form.getOrDefault("table", "");
        var table = new ApplicationTable(text, corrections(form), LocalDate.ofInstant(house.now(), house.zone()));
        boolean clear = table.refusal().isEmpty() && table.problems().isEmpty();
        boolean fromPage = form.containsKey("preview") || form.containsKey("add");
        if (fromPage ? table.refusal().isEmpty() && fingerprint(table).equals(form.get("add")) : clear) {
            List<String> done = new ArrayList<>(added(table, house.visit(context)));
            table.problems().forEach(problem -> done.add("Not added. " + problem));
            show(context, new View(clear ? "" : text, Optional.empty(), false, done));
        } else {
            context.status(clear ? HttpStatus.OK : HttpStatus.UNPROCESSABLE_CONTENT);
            show(context, new View(text, Optional.of(table), form.containsKey("add"), List.of()));
        }
    }

    /// Javalin only parses forms of up to 1 MB.
    private static Map<String, String> form(Context context) {
        Map<String, String> form = new HashMap<>();
        try {
            String body = new String(Body.bytes(context, FORM_BYTES_MAX), StandardCharsets.UTF_8);
            for (String field : body.split("&", -1)) {
                int equals = field.indexOf('=');
                if (equals > 0) {
                    form.put(
                            URLDecoder.decode(field.substring(0, equals), StandardCharsets.UTF_8),
                            URLDecoder.decode(field.substring(equals + 1), StandardCharsets.UTF_8));
                }
            }
        } catch (IllegalArgumentException e) {
            throw new Refusal(400, "Nothing was added", "The form has a % that isn't encoded.");
        } catch (Refusal e) {
            throw e.problem().status() == 413
                    ? new Refusal(413, "Nothing was added", ApplicationTable.SIZE.refusal("This text"))
                    : e;
        }
        return form;
    }

    private static Corrections corrections(Map<String, String> form) {
        var corrections = new Corrections();
        Identified.of(TableDates.Order.class, form.getOrDefault("order", "")).ifPresent(corrections::order);
        if ("no".equals(form.get("header"))) {
            corrections.firstRowIsData();
        }
        form.forEach((field, value) -> {
            if (field.startsWith(COLUMN)) {
                Identified.of(Column.class, value)
                        .ifPresent(it -> corrections.column(field.substring(COLUMN.length()), it));
            } else if (field.startsWith(STATUS)) {
                corrections.status(field.substring(STATUS.length()), value);
            }
        });
        return corrections;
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
