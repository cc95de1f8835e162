package onsite.app.platform.files;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.stream.XMLStreamException;
import onsite.app.platform.files.OfficePackage.Element;
import onsite.app.platform.text.BadInputException;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.CellAddress;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Row;
import org.dhatim.fastexcel.reader.Sheet;
import org.dhatim.fastexcel.reader.SheetVisibility;

/// Reads an XLSX file's values with fastexcel. That leaves out links and fonts, so those come from the XML.
/// Visible sheets with the same header are one table.
final class XlsxReader {

    static final String NOT_XLSX = "This isn't an XLSX or text file. Save it as XLSX or CSV.";

    private static final int ROWS_MAX = 100_000;
    private static final int COLUMNS_MAX = 200;
    private static final int CHARACTERS_MAX = 10_000_000;
    private static final Pattern HYPERLINK = Pattern.compile("(?i)HYPERLINK\\(\\s*\"([^\"]+)\"\\s*[,;)]");

    private final OfficePackage parts;

    /// By the number of a cell's style.
    private final Map<String, Map<String, String>> symbols = new HashMap<>();

    private long characters;

    private XlsxReader(OfficePackage parts) {
        this.parts = parts;
    }

    /// @param wanted a sheet's name; empty for the table with the most cells
    static FileText read(byte[] file, String wanted) throws IOException, XMLStreamException {
        var parts = new OfficePackage(file, Converter.Format.XLSX);
        if (!parts.hasFolder("xl")) {
            throw new BadInputException(NOT_XLSX);
        }
        List<SheetTable> sheets = new XlsxReader(parts).filledSheets();
        if (sheets.isEmpty()) {
            throw new BadInputException("This spreadsheet is empty.");
        }
        Map<Object, List<SheetTable>> tables = new LinkedHashMap<>();
        for (SheetTable sheet : sheets) {
            tables.computeIfAbsent(sheet.isHidden ? sheet : sheet.header(), _ -> new ArrayList<>())
                    .add(sheet);
        }
        List<SheetTable> chosen = choose(List.copyOf(tables.values()), wanted);
        SheetTable table = chosen.getFirst();
        chosen.stream().skip(1).forEach(table::append);
        requireRows(table);
        table.spellOutLinks();
        List<String> choices = Stream.concat(
                        Stream.of(table), tables.values().stream().map(List::getFirst))
                .map(sheet -> sheet.name)
                .distinct()
                .toList();
        return new FileText(table.text(), note(chosen, sheets), choices.size() > 1 ? choices : List.of());
    }

    private static List<SheetTable> choose(List<List<SheetTable>> tables, String wanted) {
        return tables.stream()
                .filter(table ->
                        wanted.isEmpty() || table.stream().anyMatch(sheet -> sheet.name.equalsIgnoreCase(wanted)))
                .max(Comparator.<List<SheetTable>, Boolean>comparing(table -> !table.getFirst().isHidden)
                        .thenComparingLong(table ->
                                table.stream().mapToLong(SheetTable::cellCount).sum()))
                .orElseThrow(() -> new BadInputException("No sheet with data has that name. This file has "
                        + names(tables.stream().flatMap(List::stream).toList()) + "."));
    }

    private static String note(List<SheetTable> chosen, List<SheetTable> all) {
        List<SheetTable> others =
                all.stream().filter(sheet -> !chosen.contains(sheet)).toList();
        String note = "";
        if (all.size() > 1) {
            note = "Onsite read " + names(chosen) + (others.isEmpty() ? "" : ", and left out " + names(others)) + ".";
        }
        if (chosen.getFirst().hasFloatingCheckBoxes) {
            note += " Onsite can't read check boxes that float above the cells. Link each one to a cell first.";
        }
        return note.strip();
    }

    private static String names(List<SheetTable> sheets) {
        return sheets.stream()
                .map(sheet -> "\"" + sheet.name + "\"" + (sheet.isHidden ? " (hidden)" : ""))
                .collect(Collectors.joining(", ", sheets.size() == 1 ? "the sheet " : "the sheets ", ""));
    }

    private List<SheetTable> filledSheets() throws IOException, XMLStreamException {
        findSymbolStyles();
        Map<String, String> targets = parts.targets("xl/workbook.xml");
        boolean isFrom1904 = parts.elements("xl/workbook.xml", "workbookPr").stream()
                .anyMatch(settings -> settings.get("date1904").matches("1|true"));
        boolean hasStyles = parts.elements("[Content_Types].xml", "Override").stream()
                .anyMatch(part -> part.get("ContentType").endsWith(".styles+xml"));
        List<SheetTable> tables = new ArrayList<>();
        try (var workbook = new ReadableWorkbook(parts.repacked(), new ReadingOptions(hasStyles, true))) {
            for (Sheet sheet : workbook.getSheets().toList()) {
                String target = targets.getOrDefault(sheet.getId(), "");
                if (target.contains("chartsheets/")) {
                    continue;
                }
                var table = new SheetTable(
                        sheet.getName().replaceAll("[\\p{Cc}\\p{Cf}]", "").strip(),
                        sheet.getVisibility() != SheetVisibility.VISIBLE);
                try (Stream<Row> rows = sheet.openStream()) {
                    rows.forEach(row -> row.stream()
                            .filter(Objects::nonNull)
                            .forEach(cell -> add(cell, CellText.of(cell, isFrom1904), table)));
                }
                table.dropUnusedRows();
                if (table.rowCount() > 0) {
                    addLinksAndSymbols(target.startsWith("/") ? target.substring(1) : "xl/" + target, table);
                    tables.add(table);
                }
            }
        }
        return tables;
    }

    private void add(Cell cell, String text, SheetTable table) {
        if (text.isEmpty()) {
            return;
        }
        if (cell.getColumnIndex() >= COLUMNS_MAX) {
            throw overLimit("200 columns");
        }
        characters += text.length();
        requireLength(characters);
        int row = cell.getAddress().getRow();
        table.set(row, cell.getColumnIndex(), text);
        requireRows(table);
        Matcher link = HYPERLINK.matcher(Objects.requireNonNullElse(cell.getFormula(), ""));
        if (link.find()) {
            table.link(row, cell.getColumnIndex(), link.group(1));
        }
    }

    private void findSymbolStyles() throws XMLStreamException {
        List<String> fonts = new ArrayList<>();
        int style = -1;
        for (Element element : parts.elements("xl/styles.xml", "font", "name", "cellXfs", "xf")) {
            switch (element.name()) {
                case "font" -> fonts.add("");
                case "name" -> fonts.set(fonts.size() - 1, element.get("val").toLowerCase(Locale.ROOT));
                case "cellXfs" -> style = 0;
                default -> {
                    if (style >= 0) {
                        int font = Integer.parseInt("0" + element.get("fontId"));
                        Map<String, String> shown = CellText.SYMBOLS.get(font < fonts.size() ? fonts.get(font) : "");
                        if (shown != null) {
                            symbols.put(String.valueOf(style), shown);
                        }
                        style++;
                    }
                }
            }
        }
    }

    private void addLinksAndSymbols(String part, SheetTable table) throws XMLStreamException {
        Map<String, String> targets = parts.targets(part);
        for (String target : targets.values()) {
            table.hasFloatingCheckBoxes |= parts.elements(target.replace("../", "xl/"), "formControlPr").stream()
                    .anyMatch(control -> control.get("objectType").equals("CheckBox")
                            && control.get("fmlaLink").isEmpty());
        }
        if (targets.isEmpty() && symbols.isEmpty()) {
            return;
        }
        parts.visit(part, symbols.isEmpty() ? Set.of("hyperlink") : Set.of("hyperlink", "c"), element -> {
            if (element.name().equals("hyperlink")) {
                var at = new CellAddress(element.get("ref").replaceFirst(":.*", ""));
                table.link(at.getRow(), at.getColumn(), targets.getOrDefault(element.get("id"), ""));
                return;
            }
            Map<String, String> shown = symbols.get(element.get("s"));
            if (shown != null && !element.get("r").isEmpty()) {
                var at = new CellAddress(element.get("r"));
                String symbol = shown.get(table.get(at.getRow(), at.getColumn()));
                if (symbol != null) {
                    table.set(at.getRow(), at.getColumn(), symbol);
                }
            }
        });
    }

    /// One more row is the header.
    private static void requireRows(SheetTable table) {
        if (table.rowCount() > ROWS_MAX + 1) {
            throw overLimit("100,000 rows");
        }
    }

    static void requireLength(long characters) {
        if (characters > CHARACTERS_MAX) {
            throw overLimit("10 million characters");
        }
    }

    private static BadInputException overLimit(String limit) {
        return new BadInputException(
                "This spreadsheet has more than " + limit + ", which is the limit. Split it into smaller files.");
    }
}
