package onsite.app.career.applications;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Scanner;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.career.applications.ApplicationImport.ReadColumn;
import onsite.app.career.applications.ApplicationImport.ReadStatus;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.command.InputFile;
import onsite.app.platform.files.Spreadsheets;
import onsite.app.platform.store.Store;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.ExitCode;
import onsite.app.platform.text.ImportDateParser;
import onsite.app.platform.text.TextLayout;
import onsite.catalog.text.ErrorText;
import onsite.exercise.KebabCaseEnum;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "applications",
        description = {
            "Adds job applications from a CSV or XLSX file.",
            "Shows how it read the file, and asks before it adds anything. In a script, it adds the"
                    + " lines that are clear, names the others, and then exits with 2."
        })
public final class ImportApplicationsCommand implements Callable<Integer> {
    private static final String COLUMNS =
            Stream.of(ImportColumn.values()).map(ImportColumn::id).collect(Collectors.joining(", "));
    private static final String STATUSES = "saved, applied, screen, onsite, offer, signed, rejected, rejected-screen,"
            + " rejected-onsite, withdrawn or skip";

    private final CommandContext context;
    private final Optional<InputStream> keyboard;
    private final PrintStream err;
    private final ImportMappingOverrides overrides = new ImportMappingOverrides();
    private String text = "";

    @Parameters(
            paramLabel = "FILE",
            description = "a tracker's export, a spreadsheet or a Markdown table, of up to 5 MB and 100,000 rows")
    private Path file = Path.of("");

    @Option(names = "--dates", paramLabel = "ORDER", description = "how to read 03/12/2027: mdy or dmy")
    private String dates = "";

    @Option(names = "--column", paramLabel = "NAME=WHAT", description = "what a column holds, as in Firma=company")
    private Map<String, String> columns = new LinkedHashMap<>();

    @Option(names = "--status", paramLabel = "NAME=WHAT", description = "what a status means, as in Closed=rejected")
    private Map<String, String> statuses = new LinkedHashMap<>();

    @Option(names = "--no-header", description = "the first line is an application")
    private boolean noHeader;

    @Option(names = "--sheet", paramLabel = "NAME", description = Spreadsheets.SHEET_OPTION)
    private String sheet = "";

    @Option(names = "--dry-run", description = "only show how Onsite reads the file")
    private boolean dryRun;

    /// @param keyboard empty in a script
    public ImportApplicationsCommand(CommandContext context, Optional<InputStream> keyboard) {
        this.context = context;
        this.keyboard = keyboard;
        this.err = context.err();
    }

    @Override
    public Integer call() {
        if (!dates.isEmpty() && !setOrder(dates)) {
            throw new BadInputException(ErrorText.quoted(dates) + " isn't a date format. Use mdy or dmy.");
        }
        if (noHeader) {
            overrides.firstRowIsData();
        }
        text = readFile();
        columns.forEach(this::setColumn);
        statuses.forEach(this::setStatus);
        return importText();
    }

    private String readFile() {
        try (InputStream source = Files.newInputStream(file)) {
            return ApplicationImport.SIZE
                    .readText(InputFile.withTableAsText(source, file, sheet, err))
                    .orElseThrow(() -> new BadInputException(ApplicationImport.SIZE.refusal(file.toString())));
        } catch (IOException e) {
            throw InputFile.unreadable(file, e);
        }
    }

    /// Imports a table that `onsite import` has recognized.
    public void run(Path source, String table, boolean onlyPreview) {
        file = source;
        text = table;
        dryRun = onlyPreview;
        try {
            var _ = importText();
        } catch (BadInputException e) {
            throw new BadInputException(e.getMessage() + " For more options, use ./onsite applications.", e);
        }
    }

    private int importText() {
        boolean asks = keyboard.isPresent() && !dryRun;
        if (asks && !confirmed(new Scanner(keyboard.orElseThrow(), StandardCharsets.UTF_8))) {
            err.println("Nothing was added.");
            return ExitCode.DONE;
        }
        ApplicationImport table = readable();
        if (!asks) {
            show(table, dryRun ? context.out() : err);
        }
        if (dryRun) {
            PrintStream out = context.out();
            table.remarks().forEach(out::println);
            out.println("Found " + table.count() + ".");
        } else if (!table.listed().isEmpty() || table.problems().isEmpty()) {
            add(table);
        }
        if (!table.problems().isEmpty() && (!asks || table.listed().isEmpty())) {
            throw new BadInputException(
                    (dryRun || table.listed().isEmpty() ? "Nothing was added." : "Skipped those lines.")
                            + " Fix "
                            + file
                            + (unknown(table).isEmpty() ? "" : " or add --status NAME=WHAT")
                            + (lacksOrder(table) ? " or add --dates mdy or dmy" : "")
                            + ", and try again.");
        }
        return ExitCode.DONE;
    }

    private ApplicationImport table() {
        Instant now = context.now();
        return new ApplicationImport(text, overrides, LocalDate.ofInstant(now, ZoneId.systemDefault()));
    }

    private ApplicationImport readable() {
        ApplicationImport table = table();
        if (table.refusal().isPresent()) {
            String noHeader = table.isHeaderUnsure() ? ", or --no-header if that line is an application" : "";
            String advice = table.lacksCompany() ? " Add --column NAME=company" + noHeader + "." : "";
            throw new BadInputException(table.refusal().get() + advice + " Nothing was added.");
        }
        return table;
    }

    private void add(ApplicationImport table) {
        try (Store store = context.openStore()) {
            Instant now = context.now();
            store.journal()
                    .imports()
                    .from(
                            file.toString(),
                            () -> table.addTo(store.journal(), ZoneId.systemDefault(), now, new SecureRandom()))
                    .forEach(context.out()::println);
        }
    }

    private static List<ReadStatus> unknown(ApplicationImport table) {
        return table.statuses().stream().filter(each -> each.id().isEmpty()).toList();
    }

    private static boolean lacksOrder(ApplicationImport table) {
        return table.ambiguousDate().isPresent() && table.order().isEmpty();
    }

    private static void show(ApplicationImport table, PrintStream out) {
        out.println("Columns");
        table.columns().forEach(each -> show(each.name(), each.column().label(), out));
        out.println("Statuses");
        table.statuses().forEach(each -> show(each.text(), each.label(), out));
        if (table.ambiguousDate().isPresent() && !lacksOrder(table)) {
            out.println("Dates");
            show(table.ambiguousDate().get(), table.order().equals("mdy") ? "Month first" : "Day first", out);
        }
        table.problems().forEach(out::println);
    }

    private static void show(String name, String meaning, PrintStream out) {
        out.println("  " + TextLayout.padded(TextLayout.cut(name.replace('\n', ' '), 30), 30) + "  " + meaning);
    }

    /// Prompts for anything ambiguous, then accepts corrections until the user answers yes or no.
    private boolean confirmed(Scanner in) {
        if (table().isHeaderUnsure() && table().lacksCompany() && columns.isEmpty()) {
            String first = table().columns().stream().map(ReadColumn::name).collect(Collectors.joining(", "));
            if (ask(in, "Is \"" + first + "\" a header? [Y/n]").matches("(?i)no?")) {
                overrides.firstRowIsData();
            }
        }
        if (table().lacksCompany()) {
            err.println("Say what each column holds: " + COLUMNS + ".");
            for (ReadColumn each : table().columns()) {
                String question = "%s, such as \"%s\" [%s]:"
                        .formatted(each.name(), each.example(), each.column().id());
                askUntilClear(in, question, what -> setColumn(each.name(), what));
            }
        }
        ApplicationImport table = readable();
        if (lacksOrder(table)) {
            askUntilClear(
                    in,
                    "Does %s start with the month or the day? [mdy/dmy]"
                            .formatted(table.ambiguousDate().orElseThrow()),
                    order -> {
                        if (!setOrder(order)) {
                            throw new BadInputException("Type mdy or dmy.");
                        }
                    });
        }
        for (ReadStatus each : unknown(table)) {
            err.println("Onsite doesn't know the status " + ErrorText.quoted(each.text()) + ".");
            askUntilClear(in, "Is it " + STATUSES + "?", what -> setStatus(each.text(), what));
        }
        return isAccepted(in);
    }

    private boolean isAccepted(Scanner in) {
        while (true) {
            ApplicationImport table = table();
            show(table, err);
            table.remarks().forEach(err::println);
            table.refusal().ifPresent(err::println);
            String answer = ask(in, "Add " + table.count() + "? Or type NAME=WHAT to correct a line above. [y/N]");
            int equals = answer.lastIndexOf('=');
            if (equals < 0) {
                return answer.matches("(?i)y|yes");
            }
            String name = answer.substring(0, equals);
            String what = answer.substring(equals + 1);
            try {
                // "Interview" can be the name of a column as well as a status.
                if ((hasColumn(name) && ApplicationStatus.withId(id(what)).isEmpty()) || !hasStatus(name)) {
                    setColumn(name, what);
                } else {
                    setStatus(name, what);
                }
            } catch (BadInputException e) {
                err.println(e.getMessage());
            }
        }
    }

    /// An empty answer changes nothing.
    private void askUntilClear(Scanner in, String question, Consumer<String> take) {
        for (String answer = ask(in, question); !answer.isEmpty(); answer = ask(in, question)) {
            try {
                take.accept(answer);
                return;
            } catch (BadInputException e) {
                err.println(e.getMessage());
            }
        }
    }

    private String ask(Scanner in, String question) {
        err.print(question + " ");
        err.flush();
        return in.hasNextLine() ? in.nextLine().strip() : "";
    }

    private static String id(String typed) {
        return typed.strip().toLowerCase(Locale.ROOT);
    }

    private boolean setOrder(String typed) {
        var order = KebabCaseEnum.of(ImportDateParser.Order.class, id(typed));
        order.ifPresent(overrides::order);
        return order.isPresent();
    }

    private boolean hasColumn(String name) {
        return table().columns().stream().anyMatch(each -> isSame(each.name(), name));
    }

    private boolean hasStatus(String name) {
        return table().statuses().stream().anyMatch(each -> isSame(each.text(), name));
    }

    private static boolean isSame(String one, String other) {
        return ImportMappingOverrides.key(one).equals(ImportMappingOverrides.key(other));
    }

    private void setColumn(String name, String what) {
        if (!hasColumn(name)) {
            throw new BadInputException(file + " has no column " + ErrorText.quoted(name) + ".");
        }
        overrides.column(
                name,
                KebabCaseEnum.of(ImportColumn.class, id(what))
                        .orElseThrow(() -> new BadInputException(
                                ErrorText.quoted(what) + " isn't a kind of column. Use one of " + COLUMNS + ".")));
    }

    private void setStatus(String name, String what) {
        if (!overrides.status(name, id(what))
                && !overrides.status(
                        name,
                        ApplicationStatus.read(what).map(ApplicationStatus::id).orElse(""))) {
            throw new BadInputException(ErrorText.quoted(what) + " isn't a status. Use " + STATUSES + ".");
        }
    }
}
