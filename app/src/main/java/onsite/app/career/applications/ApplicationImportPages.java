package onsite.app.career.applications;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.store.Journal;
import onsite.app.platform.text.ImportDateParser;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.RefusalReason;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.JournalFilter;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RequestBody;
import onsite.app.platform.web.Routes;
import onsite.exercise.KebabCaseEnum;

/// Adds many applications from pasted text or a file, after a preview.
public record ApplicationImportPages(AppContext app) implements Routes {
    private static final String PATH = "/applications/import";
    private static final String COLUMN = "column:";
    private static final String STATUS = "status:";

    /// URL encoding takes up to three characters per byte.
    private static final int FORM_BYTES_MAX = 3 * (int) ApplicationImport.SIZE.bytes() + RequestBody.BYTES_MAX;

    /// @param read the preview of `table`
    /// @param isOutdated whether the submitted table differs from the last preview
    /// @param done what was added, in sentences
    public record View(String table, Optional<ApplicationImport> read, boolean isOutdated, List<String> done) {
        /// A hash of what would be added.
        public String fingerprint() {
            return read.map(ApplicationImportPages::fingerprint).orElse("");
        }
    }

    private static String fingerprint(ApplicationImport table) {
        return Integer.toHexString((table.listed() + " " + table.problems()).hashCode());
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, context -> show(context, new View("", Optional.empty(), false, List.of())));
        routes.post(PATH, this::read, JournalFilter.Role.PARSES_ITS_FORM);
    }

    private void show(Context context, View view) {
        app.show(context, "career/applications/table", "Import applications", Section.JOBS, view);
    }

    /// Shows a preview, unless the field `add` has the fingerprint of that preview.
    private void read(Context context) {
        Map<String, String> form = form(context);
        new JournalFilter(app.store()).checkOwnForm(context, form);
        String text = form.getOrDefault("table", "");
        var table = new ApplicationImport(text, corrections(form), app.today());
        boolean clear = table.refusal().isEmpty() && table.problems().isEmpty();
        if (table.refusal().isEmpty() && fingerprint(table).equals(form.get("add"))) {
            List<String> done = new ArrayList<>(added(table, app.user(context)));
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
            String body = new String(RequestBody.bytes(context, FORM_BYTES_MAX), StandardCharsets.UTF_8);
            for (String field : body.split("&", -1)) {
                int equals = field.indexOf('=');
                if (equals > 0) {
                    form.put(
                            URLDecoder.decode(field.substring(0, equals), StandardCharsets.UTF_8),
                            URLDecoder.decode(field.substring(equals + 1), StandardCharsets.UTF_8));
                }
            }
        } catch (IllegalArgumentException e) {
            throw Refusals.malformed("Nothing was added", "The form has a % that isn't encoded.");
        } catch (RefusalException e) {
            throw e.reason() == RefusalReason.TOO_LARGE
                    ? new RefusalException(
                            RefusalReason.TOO_LARGE, "Nothing was added", ApplicationImport.SIZE.refusal("This text"))
                    : e;
        }
        return form;
    }

    private static ImportMappingOverrides corrections(Map<String, String> form) {
        var overrides = new ImportMappingOverrides();
        KebabCaseEnum.of(ImportDateParser.Order.class, form.getOrDefault("order", ""))
                .ifPresent(overrides::order);
        if ("no".equals(form.get("header"))) {
            overrides.firstRowIsData();
        }
        form.forEach((field, value) -> {
            if (field.startsWith(COLUMN)) {
                KebabCaseEnum.of(ImportColumn.class, value)
                        .ifPresent(it -> overrides.column(field.substring(COLUMN.length()), it));
            } else if (field.startsWith(STATUS)) {
                overrides.status(field.substring(STATUS.length()), value);
            }
        });
        return overrides;
    }

    private List<String> added(ApplicationImport table, UserContext user) {
        Journal journal = user.journal();
        return journal.imports().from("a table", () -> table.addTo(journal, app.zone(), app.now(), app.random()));
    }
}
