package onsite.app.career.applications;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.platform.text.Csv.Row;

/// Finds a row's status: in a status column, in one column per stage, or in the heading above it.
final class ImportStatusDetector {
    private static final Pattern UNCHECKED = Pattern.compile("(?i)|no?|false|0");

    private final List<Function<Row, String>> parts;

    /// The status of each section, by its first line; empty if its heading isn't a status.
    private final NavigableMap<Integer, String> sections = new TreeMap<>();

    ImportStatusDetector(ImportedSpreadsheet sheet, List<ImportColumn> columns) {
        this.parts = IntStream.range(0, columns.size())
                .filter(i -> columns.get(i) == ImportColumn.STATUS)
                .mapToObj(i -> part(sheet, i))
                .toList();
        // A title alone, such as "Interviews", isn't a section.
        if (parts.isEmpty()
                && sheet.rows().stream()
                        .anyMatch(row -> ImportedSpreadsheet.statusHeading(row).isPresent())) {
            String status = "";
            for (Row row :
                    Stream.concat(sheet.above().stream(), sheet.rows().stream()).toList()) {
                if (ImportedSpreadsheet.isSummary(row)) {
                    status = ImportedSpreadsheet.statusHeading(row).orElse(status);
                    sections.put(row.line(), status);
                } else {
                    status = "";
                }
            }
        }
    }

    private static Function<Row, String> part(ImportedSpreadsheet sheet, int column) {
        Optional<String> stage = sheet.stage(column);
        if (stage.isEmpty() && !sheet.hasCheckboxes(column)) {
            return row -> ImportedSpreadsheet.cell(row, column);
        }
        String checked = stage.orElse("Applied");
        String unchecked = stage.isPresent() ? "" : "Not applied";
        return row -> UNCHECKED.matcher(ImportedSpreadsheet.cell(row, column)).matches() ? unchecked : checked;
    }

    /// Such as `Onsite / Rejected`; empty if the table doesn't say.
    String of(Row row) {
        Map.Entry<Integer, String> section = sections.floorEntry(row.line());
        return section != null
                ? section.getValue()
                : parts.stream()
                        .map(part -> part.apply(row))
                        .filter(text -> !text.isEmpty())
                        .collect(Collectors.joining(" / "));
    }
}
